package io.slipway.pipeline.timeseries.ingest.kafka;

import io.slipway.pipeline.timeseries.ingest.files.formats.EventSorter;
import io.slipway.pipeline.timeseries.ingest.files.formats.Row;
import io.slipway.pipeline.timeseries.ingest.files.formats.RowReader;
import io.slipway.pipeline.timeseries.model.Layouts;
import io.slipway.pipeline.timeseries.model.Parsed;
import io.slipway.pipeline.timeseries.model.Point;
import io.slipway.pipeline.timeseries.model.PointJson;
import io.slipway.pipeline.timeseries.model.Series;
import io.slipway.runtime.time.Pause;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.jspecify.annotations.Nullable;

/**
 * Sends the rows of an input to the topic, sorted by time. Invalid rows become dead letters. All rows are read before
 * the first is sent, because the earliest may be the last. {@link #stop} and {@link #counters} are thread-safe.
 */
public final class Source implements AutoCloseable {
    /** At full speed, the rate is updated after this number of rows. */
    private static final int ROWS_PER_UPDATE = 256;

    private final Plan plan;
    private final InstantSource clock;
    private final KafkaProducer<byte[], byte[]> producer;
    private final LongAdder rowsRead = new LongAdder();
    private final Acknowledgements rowsSent = new Acknowledgements(error -> failure = error);
    private final Acknowledgements deadLettered = new Acknowledgements(error -> failure = error);
    private final Rate rate;
    private volatile @Nullable Exception failure;
    private volatile @Nullable String lastDeadLetter;
    private volatile List<String> remarks = List.of();
    private volatile boolean stopping;
    private volatile boolean done;

    /**
     * The configuration.
     *
     * @param name the name of the input, for the origin of dead letters
     * @param perSecond the maximum number of rows per second; 0 for no limit
     * @param maxRows the maximum number of rows to send; 0 for all
     * @param folder for temporary files
     * @param memoryBytes the approximate memory for sorting rows; beyond it, temporary files are used
     */
    public record Plan(TopicAddress topics, String name, int perSecond, int maxRows, Path folder, long memoryBytes) {}

    public Source(Plan plan, InstantSource clock) {
        this.plan = plan;
        this.clock = clock;
        rate = new Rate(clock.millis());
        producer = KafkaMessages.producer(plan.topics());
    }

    /**
     * Sends all of {@code rows} and returns when Kafka has acknowledged every one, or {@link #stop} was called.
     *
     * @throws IOException if the input cannot be read completely
     * @throws KafkaUnavailableException if Kafka permanently refuses a message
     */
    public void send(RowReader rows) throws IOException {
        try (var order = new EventSorter(plan.folder(), plan.memoryBytes())) {
            read(rows, order);
            remarks = rows.remarks();
            replay(order.sorted());
        }
        producer.flush();
        updateRate();
        throwFailure();
        done = !stopping;
    }

    /** Makes {@link #send} return soon. */
    public void stop() {
        stopping = true;
    }

    /** The fields of the status. */
    public Map<String, Object> counters() {
        var counters = new LinkedHashMap<String, Object>();
        counters.put("input", plan.name());
        counters.put("topic", plan.topics().topic());
        counters.put("rowsRead", rowsRead.sum());
        counters.put("rowsSent", rowsSent.count());
        counters.put("rowsDeadLettered", deadLettered.count());
        counters.put("lastDeadLetter", lastDeadLetter);
        counters.put("remarks", remarks);
        counters.put("rowsPerSecond", rate.perSecond(clock.millis()));
        counters.put("done", done);
        return counters;
    }

    @Override
    public void close() {
        producer.close(Duration.ofSeconds(10));
    }

    private void read(RowReader rows, EventSorter order) throws IOException {
        long count = 0;
        for (Row row = rows.next(); row != null && !stopping; row = rows.next()) {
            if (plan.maxRows() > 0 && count == plan.maxRows()) {
                return;
            }
            count++;
            rowsRead.increment();
            if (row.parsed() instanceof Parsed.Valid usable) {
                Point point = usable.point();
                byte[] key = Series.of(point, Layouts.DEFAULTS).text().getBytes(StandardCharsets.UTF_8);
                order.add(new EventSorter.Message(point.atMs(), count, key, PointJson.encode(point)));
            } else if (row.parsed() instanceof Parsed.Invalid unusable) {
                String origin = plan.name() + ":" + row.number();
                lastDeadLetter = origin + ": " + unusable.reason();
                producer.send(
                        KafkaMessages.deadLetter(plan.topics(), "source", origin, unusable.reason(), row.bytes()),
                        deadLettered);
                updateRate();
            }
        }
    }

    private void replay(EventSorter.Sorted sorted) throws IOException {
        long startMs = clock.millis();
        long sent = 0;
        for (EventSorter.Message message = sorted.next(); message != null && !stopping; message = sorted.next()) {
            if (plan.perSecond() > 0) {
                waitUntil(startMs + sent * 1000 / plan.perSecond());
            }
            var record = new ProducerRecord<>(plan.topics().topic(), message.key(), message.bytes());
            // Of several points for the same subject, the one of the later run counts, and within a run the later row.
            KafkaMessages.setVersion(record.headers(), startMs * 1000 + message.number());
            producer.send(record, rowsSent);
            if (++sent % ROWS_PER_UPDATE == 0 || plan.perSecond() > 0) {
                updateRate();
            }
            throwFailure();
        }
    }

    private void updateRate() {
        rate.countUpTo(rowsSent.count() + deadLettered.count(), clock.millis());
    }

    private void waitUntil(long atMs) {
        for (long left = atMs - clock.millis(); left > 0 && !stopping; left = atMs - clock.millis()) {
            Pause.unlessInterrupted(Duration.ofMillis(Math.min(left, 100)));
        }
    }

    private void throwFailure() {
        Exception error = failure;
        if (error != null && !stopping) {
            throw KafkaUnavailableException.of(
                    "Kafka refused a message of topic " + plan.topics().topic(), error);
        }
    }
}
