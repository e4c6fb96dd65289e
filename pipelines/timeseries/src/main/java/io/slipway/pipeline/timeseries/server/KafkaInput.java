package io.slipway.pipeline.timeseries.server;

import io.slipway.pipeline.timeseries.http.ProgramStatus;
import io.slipway.pipeline.timeseries.http.Request;
import io.slipway.pipeline.timeseries.http.Response;
import io.slipway.pipeline.timeseries.ingest.files.mapping.MessageMapper;
import io.slipway.pipeline.timeseries.ingest.files.mapping.Options;
import io.slipway.pipeline.timeseries.ingest.files.mapping.TableException;
import io.slipway.pipeline.timeseries.ingest.kafka.DeadLetters;
import io.slipway.pipeline.timeseries.ingest.kafka.KafkaUnavailableException;
import io.slipway.pipeline.timeseries.ingest.kafka.Sink;
import io.slipway.pipeline.timeseries.ingest.kafka.TopicAddress;
import io.slipway.pipeline.timeseries.ingest.kafka.Topics;
import io.slipway.pipeline.timeseries.ingest.kafka.letters.LettersApi;
import io.slipway.pipeline.timeseries.ingest.kafka.watch.SinkReporter;
import io.slipway.pipeline.timeseries.settings.Settings;
import io.slipway.pipeline.timeseries.storage.cassandra.Keyspace;
import io.slipway.pipeline.timeseries.storage.cassandra.PointStore;
import io.slipway.pipeline.timeseries.storage.installations.Brokers;
import io.slipway.pipeline.timeseries.storage.installations.Placement;
import io.slipway.runtime.loop.Daemons;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the topic for as long as there is a Kafka. No failure of that stops the other inputs. Thread-safe. */
final class KafkaInput implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(KafkaInput.class);
    private static final String NEWEST_LETTERS = "/dead-letters";
    private static final Duration LAG_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration RETRY_PAUSE = Duration.ofSeconds(2);
    private static final Duration ABSENT_PAUSE = Duration.ofSeconds(10);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(22);

    /** A busy broker is not reported as a problem. */
    private static final Duration OUTAGE_TIMEOUT = Duration.ofSeconds(8);

    private final ProgramStatus status = new ProgramStatus("sink", InstantSource.system());
    private final CountDownLatch settled = new CountDownLatch(1);
    private final Program program;
    private final Placement placement;
    private final Brokers brokers;
    private final TopicAddress named;
    private final String givenGroup;
    private final int batchRows;
    private final int maxInFlight;
    private final String mapping;
    private volatile @Nullable Running running;
    private volatile boolean absent;
    private @Nullable Thread thread;

    /** What exists once Kafka has answered. */
    private record Running(Sink sink, TopicAddress address, Topics topics, LettersApi letters) {}

    KafkaInput(Program program, Settings settings, Placement placement, Brokers brokers) {
        this.program = program;
        this.placement = placement;
        this.brokers = brokers;
        named = TopicAddress.from(settings, "");
        givenGroup = settings.text("KAFKA_GROUP", "");
        batchRows = settings.number("BATCH_ROWS", 100, 1, 10_000);
        maxInFlight = settings.number("MAX_IN_FLIGHT", 128, 1, 10_000);
        mapping = settings.text("MAPPING", "");
        try {
            mapper();
        } catch (TableException e) {
            settings.problem(
                    "MAPPING",
                    mapping,
                    "the options that 'slipway pipeline preview' shows for a file with some messages: "
                            + String.join("; ", e.problems()));
        }
    }

    /** How the messages of the topic become points; null if they are points. */
    private @Nullable MessageMapper mapper() {
        return mapping.isEmpty() ? null : new MessageMapper(Options.parse(mapping), named.topic());
    }

    /** Returns when the topic exists or there is no Kafka, and at the latest after {@code patience}. */
    void start(Keyspace keyspace, PointStore store, Duration patience) throws InterruptedException {
        program.onStop(this::stop);
        thread = Daemons.start("kafka", () -> run(keyspace, store));
        if (!settled.await(patience.toMillis(), TimeUnit.MILLISECONDS)) {
            LOG.warn("serving without Kafka for now: {}", status.error());
        }
    }

    private void run(Keyspace keyspace, PointStore store) {
        while (!program.isStopping()) {
            try {
                Optional<String> servers = brokers.find();
                absent = servers.isEmpty();
                status.setError(null);
                if (servers.isPresent()) {
                    read(named.at(servers.get()), givenGroup.isEmpty() ? placement.group(keyspace) : givenGroup, store);
                }
                settled.countDown();
            } catch (RuntimeException e) {
                LOG.warn("cannot read topic {}, retrying: {}", named.topic(), e.toString());
                status.setError(String.valueOf(e.getMessage()));
                program.pause(RETRY_PAUSE);
            }
            program.pause(absent ? ABSENT_PAUSE : RETRY_PAUSE);
        }
    }

    /** Returns after SIGTERM, or when its brokers are gone. */
    private void read(TopicAddress address, String group, PointStore store) {
        try (var topics = new Topics(address)) {
            topics.create();
            long bufferBytes = Runtime.getRuntime().maxMemory() / 8;
            var plan = new Sink.Plan(address, group, batchRows, maxInFlight, bufferBytes, mapper());
            var sink = new Sink(plan, store, InstantSource.system(), status);
            var now = new Running(sink, address, topics, new LettersApi(address, store, store.watchTables(), mapper()));
            running = now;
            settled.countDown();
            if (program.isStopping()) {
                sink.stop();
            }
            try (var reporter = new SinkReporter(
                    address.topic(), store.sinkReports(), InstantSource.system(), () -> problem(now))) {
                reporter.start();
                sink.run();
            } finally {
                running = null;
            }
        }
    }

    /** Why points cannot be stored; null if they can. */
    private @Nullable String problem(Running now) {
        if (now.topics.lag(now.sink.group(), OUTAGE_TIMEOUT) >= 0) {
            return status.error();
        }
        if (brokers.haveLeft(now.address.servers())) {
            now.sink.stop();
        }
        return "Kafka at " + now.address.servers() + " does not answer";
    }

    static boolean serves(String path) {
        return path.equals(NEWEST_LETTERS) || LettersApi.PATHS.contains(path);
    }

    Response respond(Request request) {
        Running now = running;
        if (now == null) {
            return absent
                    ? Response.error(404, "this pipeline has no dead letters, because " + brokers.whyAbsent())
                    : Response.error(503, "Kafka does not answer: " + Objects.toString(status.error(), "not yet"));
        }
        if (!request.path().equals(NEWEST_LETTERS)) {
            return now.letters.respond(request);
        }
        if (!request.method().equals("GET")) {
            return Response.error(405, "method " + request.method() + " is not supported here, expected GET");
        }
        try {
            return Response.json(200, Map.of("deadLetters", DeadLetters.newest(now.address, LettersApi.last(request))));
        } catch (IllegalArgumentException e) {
            return Response.error(400, String.valueOf(e.getMessage()));
        } catch (KafkaUnavailableException e) {
            return Response.error(503, String.valueOf(e.getMessage()));
        }
    }

    /** The fields of the status; none while it reads no topic. */
    Map<String, Object> counters() {
        Running now = running;
        var counters = new LinkedHashMap<String, Object>();
        if (now != null) {
            counters.putAll(now.sink.counters());
            counters.put("group", now.sink.group());
        }
        return counters;
    }

    /** Asks Kafka, and gives -1 if that does not answer. */
    Optional<Long> lag() {
        return Optional.ofNullable(running).map(now -> now.topics.lag(now.sink.group(), LAG_TIMEOUT));
    }

    /** The error that is being retried, or null. */
    @Nullable
    String error() {
        return status.error();
    }

    private void stop() {
        settled.countDown();
        Optional.ofNullable(running).ifPresent(now -> now.sink.stop());
    }

    /** Waits until the writes under way are stored and committed. For the thread that has started it. */
    @Override
    public void close() {
        stop();
        try {
            if (thread != null && running != null) {
                thread.join(STOP_TIMEOUT.toMillis());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
