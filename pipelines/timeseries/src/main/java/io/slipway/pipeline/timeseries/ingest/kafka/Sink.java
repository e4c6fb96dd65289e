package io.slipway.pipeline.timeseries.ingest.kafka;

import io.slipway.pipeline.timeseries.http.ProgramStatus;
import io.slipway.pipeline.timeseries.ingest.files.mapping.MessageMapper;
import io.slipway.pipeline.timeseries.model.Layouts;
import io.slipway.pipeline.timeseries.model.Parsed;
import io.slipway.pipeline.timeseries.model.Point;
import io.slipway.pipeline.timeseries.model.PointJson;
import io.slipway.pipeline.timeseries.model.StoreException;
import io.slipway.pipeline.timeseries.model.StoredPoint;
import io.slipway.pipeline.timeseries.model.StoredPointReader;
import io.slipway.pipeline.timeseries.storage.cassandra.PointStore;
import io.slipway.runtime.time.Pause;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.WakeupException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes points from the topic to the store in batches, with a limited number in flight. Commits an offset only when
 * everything before it is stored or is a dead letter. Retries failed writes forever; meanwhile the consumer keeps
 * polling with paused partitions, so that it stays in its group.
 *
 * <p>Everything runs on the thread that calls {@link #run}; completed writes are passed to it through a queue.
 * {@link #stop} and {@link #counters} are thread-safe.
 */
public final class Sink {
    private static final Logger LOG = LoggerFactory.getLogger(Sink.class);
    private static final long FIRST_RETRY_MS = 100;
    private static final int MAX_DOUBLINGS = 6;
    private static final long COMMIT_INTERVAL_MS = 500;

    /** After this number of messages, completed writes are handled and new ones started, to keep the store busy. */
    private static final int MESSAGES_PER_ROUND = 256;

    /** The first dead letters are logged one by one, later ones only once per this number. */
    private static final int LOGGED_LETTERS = 100;

    /** How often completed writes are handled while no messages arrive. */
    private static final Duration BUSY_WAIT = Duration.ofMillis(2);

    private static final Duration IDLE_WAIT = Duration.ofMillis(200);

    /** The pause of a sink that has read all messages. Without it, the broker is busy with requests for a few. */
    private static final long REST_MS = 50;

    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(15);

    /**
     * The configuration.
     *
     * @param group the consumer group
     * @param batchRows so many rows that wait count as one batch
     * @param maxInFlight the maximum number of batches in flight, including those that wait for a retry
     * @param bufferBytes the approximate memory for buffered rows; more memory makes fuller batches
     * @param mapper converts messages to points; null if they are points
     */
    public record Plan(
            TopicAddress topics,
            String group,
            int batchRows,
            int maxInFlight,
            long bufferBytes,
            @Nullable MessageMapper mapper) {
        /** For messages that are points. */
        public Plan(TopicAddress topics, String group, int batchRows, int maxInFlight, long bufferBytes) {
            this(topics, group, batchRows, maxInFlight, bufferBytes, null);
        }
    }

    /** A completed write to the store or, for a dead letter, to Kafka. */
    private record Completed(
            Batcher.@Nullable Batch batch,
            @Nullable PendingLetter letter,
            @Nullable Throwable error) {}

    private record PendingLetter(Received message, OffsetTracker.Chunk chunk) {}

    private record Retry(Batcher.Batch batch, long atMs) {}

    private final Plan plan;
    private final PointStore store;
    private final InstantSource clock;
    private final ProgramStatus status;
    private final KafkaConsumer<byte[], byte[]> consumer;
    private final KafkaProducer<byte[], byte[]> letters;
    private Layouts layouts = Layouts.DEFAULTS;
    private StoredPointReader reader = new StoredPointReader(layouts);
    private final Batcher batcher;
    private final Backpressure backpressure;
    private final Corrections corrections;
    private final StoredOffsets stored;
    private final Map<TopicPartition, OffsetTracker> trackers = new HashMap<>();
    private final Queue<Completed> completed = new ConcurrentLinkedQueue<>();
    private final PriorityQueue<Retry> retries = new PriorityQueue<>(Comparator.comparingLong(Retry::atMs));
    private final Rate rate;
    private final Delays delays = new Delays();
    private int inFlightBatches;
    private int inFlightLetters;
    private long committedAtMs;
    private long caughtUpAtMs;
    private boolean paused;
    private boolean draining;

    private volatile boolean stopping;
    private final LongAdder messagesRead = new LongAdder();
    private final LongAdder pointsStored = new LongAdder();
    private final LongAdder deadLettered = new LongAdder();
    private final LongAdder retried = new LongAdder();
    private volatile int inFlight;
    private volatile List<Integer> partitions = List.of();

    public Sink(Plan plan, PointStore store, InstantSource clock, ProgramStatus status) {
        this.plan = plan;
        this.store = store;
        this.clock = clock;
        this.status = status;
        batcher = new Batcher(plan.batchRows(), Backpressure.bufferLimit(plan.bufferBytes()));
        backpressure = new Backpressure(plan.bufferBytes(), plan.maxInFlight());
        corrections = new Corrections(store, clock);
        stored = new StoredOffsets(
                store.watchTables(), plan.group(), plan.topics().topic(), clock);
        rate = new Rate(clock.millis());
        consumer = SinkConsumer.create(plan.topics(), plan.group());
        letters = KafkaMessages.producer(plan.topics());
    }

    /** Runs until {@link #stop}. Then finishes writes in flight, commits, and closes the clients. */
    public void run() {
        try {
            consumer.subscribe(List.of(plan.topics().topic()), new Rebalance());
            corrections.start();
            while (!stopping) {
                poll(pollTimeout());
                handleCompleted();
                updateCorrections();
                writeWhilePaused();
                commitIfDue();
            }
        } catch (WakeupException e) {
            LOG.debug("woken up to stop");
        } finally {
            close();
        }
    }

    /** Makes {@link #run} return soon. */
    public void stop() {
        stopping = true;
    }

    /** Its consumer group. */
    public String group() {
        return plan.group();
    }

    /** The fields of the status. */
    public Map<String, Object> counters() {
        var counters = new LinkedHashMap<String, Object>();
        counters.put("topic", plan.topics().topic());
        counters.put("messagesRead", messagesRead.sum());
        counters.put("pointsStored", pointsStored.sum());
        counters.put("deadLettered", deadLettered.sum());
        counters.put("corrected", corrections.removed());
        counters.put("unchecked", corrections.pendingCount());
        counters.put("batchesInFlight", inFlight);
        counters.put("retries", retried.sum());
        counters.put("rowsPerSecond", rate.perSecond(clock.millis()));
        counters.put("delayMs", delays.slowestMs(clock.millis()));
        counters.put("partitions", partitions);
        return counters;
    }

    private void poll(Duration timeout) {
        if (Math.abs(clock.millis() - caughtUpAtMs) < REST_MS) {
            Pause.unlessInterrupted(BUSY_WAIT);
            return;
        }
        ConsumerRecords<byte[], byte[]> records;
        try {
            records = consumer.poll(timeout);
        } catch (OffsetOutOfRangeException e) {
            SinkConsumer.moveIntoRange(consumer, e, this::reportDeleted);
            return;
        }
        if (records.nextOffsets().isEmpty()) {
            return;
        }
        Layouts current = store.layouts();
        if (!current.equals(layouts)) {
            layouts = current;
            reader = new StoredPointReader(current);
        }
        long now = clock.millis();
        int taken = 0;
        // These also pass aborted messages and the markers of transactions, which would stay as lag.
        for (var next : records.nextOffsets().entrySet()) {
            List<ConsumerRecord<byte[], byte[]>> messages = records.records(next.getKey());
            OffsetTracker.Chunk chunk = trackers.computeIfAbsent(next.getKey(), p -> new OffsetTracker())
                    .add(messages.size(), next.getValue().offset());
            for (ConsumerRecord<byte[], byte[]> message : messages) {
                take(message, chunk, now);
                if (++taken % MESSAGES_PER_ROUND == 0) {
                    handleCompleted();
                }
            }
        }
        messagesRead.add(records.count());
        if (records.count() < SinkConsumer.POLL_MESSAGES
                && records.nextOffsets().keySet().stream()
                        .allMatch(partition -> consumer.currentLag(partition).orElse(0) == 0)) {
            caughtUpAtMs = now;
        }
    }

    /** They become one dead letter, so they are a problem until it is dismissed. */
    private void reportDeleted(TopicPartition partition, long from, long until) {
        sendDeadLetter(
                new Received(partition.topic(), partition.partition(), from, clock.millis(), null),
                trackers.computeIfAbsent(partition, p -> new OffsetTracker()).add(1, until),
                "Kafka has deleted the offsets " + from + " to " + (until - 1) + " before they were"
                        + " stored; send that data again, and raise the topic's retention");
    }

    private void take(ConsumerRecord<byte[], byte[]> message, OffsetTracker.Chunk chunk, long now) {
        if (plan.mapper() != null) {
            takeMapped(plan.mapper(), message, chunk, now);
            return;
        }
        StoredPoint placed = reader.read(message.value());
        if (placed != null) {
            buffer(placed, message, chunk, now);
            return;
        }
        Parsed parsed = PointJson.decode(message.value());
        if (parsed instanceof Parsed.Valid usable) {
            buffer(StoredPoint.of(usable.point(), layouts), message, chunk, now);
        } else if (parsed instanceof Parsed.Invalid unusable) {
            sendDeadLetter(Received.of(message), chunk, unusable.reason());
        }
    }

    private void takeMapped(
            MessageMapper mapper, ConsumerRecord<byte[], byte[]> message, OffsetTracker.Chunk chunk, long now) {
        List<Point> points;
        try {
            points = mapper.points(message.value());
        } catch (IllegalArgumentException e) {
            sendDeadLetter(Received.of(message), chunk, String.valueOf(e.getMessage()));
            return;
        }
        chunk.addParts(points.size());
        chunk.finishOne();
        points.forEach(point -> buffer(StoredPoint.of(point, layouts), message, chunk, now));
    }

    private void buffer(
            StoredPoint placed, ConsumerRecord<byte[], byte[]> message, OffsetTracker.Chunk chunk, long now) {
        StoredPoint row = layouts.of(placed.metric()).identity() != null
                ? placed.withVersion(KafkaMessages.version(message, now))
                : placed;
        batcher.add(new Batcher.Pending(row, Received.of(message), chunk), now);
    }

    /** Handles completed writes, starts new ones, and pauses or resumes the partitions. */
    private void handleCompleted() {
        long now = clock.millis();
        for (Completed write = completed.poll(); write != null; write = completed.poll()) {
            handleCompleted(write, now);
        }
        while (inFlightBatches < plan.maxInFlight()) {
            Batcher.Batch batch = nextToWrite(now);
            if (batch == null) {
                break;
            }
            write(batch);
        }
        inFlight = inFlightBatches + retries.size() + inFlightLetters;
        pauseOrResume();
    }

    private Batcher.@Nullable Batch nextToWrite(long now) {
        Retry retry = retries.peek();
        if (retry != null && retry.atMs() <= now) {
            return retries.remove().batch();
        }
        // Batches that wait for a retry count, too: otherwise all rows would be sent to a store that is down.
        int busy = inFlightBatches + retries.size();
        return busy < plan.maxInFlight()
                ? batcher.next(now, draining ? 0 : Backpressure.lingerMs(busy, plan.maxInFlight()))
                : null;
    }

    /** Corrections wait while many rows do. */
    private void updateCorrections() {
        long waiting = batcher.bufferedRows();
        for (TopicPartition partition : trackers.keySet()) {
            waiting += consumer.currentLag(partition).orElse(0);
        }
        if (waiting > (long) plan.maxInFlight() * plan.batchRows()) {
            corrections.pause();
        }
    }

    private void write(Batcher.Batch batch) {
        inFlightBatches++;
        store.write(batch.points()).whenComplete((done, error) -> completed.add(new Completed(batch, null, error)));
    }

    private void handleCompleted(Completed write, long now) {
        if (write.letter() != null) {
            handleCompletedLetter(write.letter(), write.error());
            return;
        }
        Batcher.Batch batch = Objects.requireNonNull(write.batch());
        inFlightBatches--;
        if (write.error() == null) {
            batcher.finished(batch);
            for (Batcher.Pending row : batch.rows()) {
                corrections.onWritten(row.point(), now);
                row.chunk().finishOne();
            }
            // That of the first row, which has waited longest.
            delays.add(batch.rows().size(), now - batch.rows().get(0).message().timestamp(), now);
            pointsStored.add(batch.rows().size());
            rate.count(batch.rows().size(), now);
            if (retries.isEmpty()) {
                status.setError(null);
            }
            return;
        }
        Throwable cause = write.error() instanceof CompletionException wrapped && wrapped.getCause() != null
                ? wrapped.getCause()
                : write.error();
        if (cause instanceof StoreException refusal && refusal.kind() == StoreException.Kind.REFUSED) {
            batcher.finished(batch);
            handleRefused(batch, refusal, now);
        } else {
            retry(batch, cause, now);
        }
    }

    private void retry(Batcher.Batch batch, Throwable cause, long now) {
        retried.increment();
        if (retries.isEmpty()) {
            LOG.warn("cannot write to the store, retrying: {}", cause.getMessage());
        }
        status.setError(String.valueOf(cause.getMessage()));
        retries.add(new Retry(batch, now + (FIRST_RETRY_MS << Math.min(MAX_DOUBLINGS, batch.attempt() - 1))));
    }

    /** Writes a refused batch row by row. A refused row becomes a dead letter. */
    private void handleRefused(Batcher.Batch batch, StoreException refusal, long now) {
        LOG.warn("the store refused {} rows: {}", batch.rows().size(), refusal.getMessage());
        for (Batcher.Pending row : batch.rows()) {
            if (batch.rows().size() == 1) {
                sendDeadLetter(row.message(), row.chunk(), String.valueOf(refusal.getMessage()));
            } else {
                retries.add(new Retry(new Batcher.Batch(List.of(row), now), now));
            }
        }
    }

    private void sendDeadLetter(Received message, OffsetTracker.Chunk chunk, String reason) {
        inFlightLetters++;
        String origin = message.origin();
        long count = deadLettered.sum();
        if (count < LOGGED_LETTERS || count % LOGGED_LETTERS == 0) {
            LOG.info("dead letter {}: {}", origin, reason);
        }
        var letter = KafkaMessages.deadLetter(plan.topics(), status.program(), origin, reason, message.value());
        KafkaMessages.setVersion(letter.headers(), message.timestamp() * 1000);
        var pending = new PendingLetter(message, chunk);
        letters.send(letter, (metadata, error) -> completed.add(new Completed(null, pending, error)));
    }

    private void handleCompletedLetter(PendingLetter letter, @Nullable Throwable error) {
        inFlightLetters--;
        if (error == null) {
            letter.chunk().finishOne();
            deadLettered.increment();
            return;
        }
        if (letter.message().value() == null) {
            LOG.error(
                    "cannot write a dead letter for {}@{}: {}",
                    letter.message().partition(),
                    letter.message().offset(),
                    error.getMessage());
            letter.chunk().finishOne();
            return;
        }
        // Kafka refused it permanently, for example because it is too large: send only the reason.
        LOG.warn(
                "sending the dead letter of {}@{} without its content: {}",
                letter.message().partition(),
                letter.message().offset(),
                error.getMessage());
        sendDeadLetter(letter.message().withoutValue(), letter.chunk(), "content omitted: " + error.getMessage());
    }

    private void pauseOrResume() {
        boolean shouldPause = backpressure.isPaused(batcher, inFlightLetters);
        if (shouldPause && !paused) {
            consumer.pause(consumer.assignment());
        } else if (!shouldPause && paused) {
            consumer.resume(consumer.assignment());
        }
        paused = shouldPause;
    }

    /** Polling a paused consumer only keeps it in its group, so it is not done after each short wait. */
    private void writeWhilePaused() {
        for (long left = IDLE_WAIT.toMillis(); paused && left > 0; left -= BUSY_WAIT.toMillis()) {
            Pause.unlessInterrupted(BUSY_WAIT);
            handleCompleted();
        }
    }

    /** Short while writes are in flight, because completed ones are handled between polls. */
    private Duration pollTimeout() {
        return inFlightBatches > 0 || inFlightLetters > 0 || batcher.bufferedBytes() > 0 || !retries.isEmpty()
                ? BUSY_WAIT
                : IDLE_WAIT;
    }

    private void commitIfDue() {
        long now = clock.millis();
        if (now - committedAtMs < COMMIT_INTERVAL_MS) {
            return;
        }
        committedAtMs = now;
        Map<TopicPartition, OffsetAndMetadata> offsets = committable(trackers.keySet());
        if (offsets.isEmpty()) {
            return;
        }
        consumer.commitAsync(offsets, (committed, error) -> {
            if (error == null) {
                noteCommitted(committed);
            } else {
                LOG.info("cannot commit offsets, retrying: {}", error.getMessage());
            }
        });
    }

    /** The offsets that are new, once the keyspace has them. */
    private Map<TopicPartition, OffsetAndMetadata> committable(Collection<TopicPartition> of) {
        var offsets = new HashMap<TopicPartition, OffsetAndMetadata>();
        String note = StoredOffsets.MARK + corrections.pendingAsText();
        for (TopicPartition partition : of) {
            OffsetTracker tracker = trackers.get(partition);
            long offset = tracker == null ? -1 : tracker.committable(note);
            if (offset >= 0) {
                offsets.put(partition, new OffsetAndMetadata(offset, note));
            }
        }
        try {
            stored.write(offsets);
        } catch (StoreException e) {
            LOG.info("cannot store offsets, so they are not committed yet: {}", e.getMessage());
            offsets.clear();
        }
        return offsets;
    }

    private void noteCommitted(Map<TopicPartition, OffsetAndMetadata> offsets) {
        offsets.forEach((partition, offset) -> {
            OffsetTracker tracker = trackers.get(partition);
            if (tracker != null) {
                tracker.committed(offset.offset(), offset.metadata());
            }
        });
    }

    /** Writes the remaining rows of the partitions, with a time limit, and commits their offsets. */
    private void drain(Collection<TopicPartition> of) {
        long deadline = clock.millis() + DRAIN_TIMEOUT.toMillis();
        draining = true;
        while (clock.millis() < deadline && !of.stream().allMatch(this::isDone)) {
            handleCompleted();
            Pause.unlessInterrupted(Duration.ofMillis(1));
        }
        draining = false;
        Map<TopicPartition, OffsetAndMetadata> offsets = committable(of);
        if (offsets.isEmpty()) {
            return;
        }
        try {
            consumer.commitSync(offsets, Duration.ofSeconds(5));
            noteCommitted(offsets);
        } catch (CommitFailedException | RebalanceInProgressException | RetriableException e) {
            LOG.info("cannot commit offsets, some rows will be written again: {}", e.getMessage());
        }
    }

    private boolean isDone(TopicPartition partition) {
        OffsetTracker of = trackers.get(partition);
        return of == null || of.isDone();
    }

    private void close() {
        corrections.stop();
        try {
            drain(List.copyOf(trackers.keySet()));
        } catch (KafkaException e) {
            LOG.warn("cannot commit offsets while stopping, some rows will be written again: {}", e.getMessage());
        }
        letters.close(Duration.ofSeconds(5));
        consumer.close(CloseOptions.timeout(Duration.ofSeconds(5)));
    }

    private final class Rebalance implements ConsumerRebalanceListener {
        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> assigned) {
            assigned.forEach(partition -> trackers.put(partition, new OffsetTracker()));
            resume(assigned);
            paused = false;
            publishPartitions();
        }

        /** Continues where the keyspace ends, and with the buckets that nobody has checked for corrections. */
        private void resume(Collection<TopicPartition> assigned) {
            while (!stopping) {
                try {
                    var offsets = stored.resume(consumer, Set.copyOf(assigned));
                    noteCommitted(offsets);
                    offsets.values().forEach(offset -> corrections.addPending(offset.metadata(), clock.millis()));
                    status.setError(null);
                    return;
                } catch (RetriableException | StoreException e) {
                    LOG.warn("cannot find out where to continue, retrying: {}", e.getMessage());
                    status.setError(String.valueOf(e.getMessage()));
                    Pause.unlessInterrupted(Duration.ofSeconds(1));
                }
            }
            throw new WakeupException();
        }

        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> revoked) {
            drain(revoked);
            onPartitionsLost(revoked);
        }

        @Override
        public void onPartitionsLost(Collection<TopicPartition> lost) {
            lost.forEach(trackers::remove);
            publishPartitions();
        }

        private void publishPartitions() {
            var sorted = new ArrayList<>(trackers.keySet());
            partitions = sorted.stream().map(TopicPartition::partition).sorted().collect(Collectors.toList());
            LOG.info("reading partitions {} of {}", partitions, plan.topics().topic());
        }
    }
}
