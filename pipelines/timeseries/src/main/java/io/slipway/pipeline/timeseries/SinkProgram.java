package io.slipway.pipeline.timeseries;

import io.slipway.pipeline.timeseries.cassandra.Cassandra;
import io.slipway.pipeline.timeseries.cassandra.Keyspace;
import io.slipway.pipeline.timeseries.cassandra.PointStore;
import io.slipway.pipeline.timeseries.core.StoreException;
import io.slipway.pipeline.timeseries.installations.Placement;
import io.slipway.pipeline.timeseries.kafka.DeadLetters;
import io.slipway.pipeline.timeseries.kafka.KafkaUnavailableException;
import io.slipway.pipeline.timeseries.kafka.Sink;
import io.slipway.pipeline.timeseries.kafka.TopicAddress;
import io.slipway.pipeline.timeseries.kafka.Topics;
import io.slipway.pipeline.timeseries.letters.LettersApi;
import io.slipway.pipeline.timeseries.metrics.MetricsApi;
import io.slipway.pipeline.timeseries.serving.ProgramStatus;
import io.slipway.pipeline.timeseries.serving.Request;
import io.slipway.pipeline.timeseries.serving.Response;
import io.slipway.pipeline.timeseries.serving.WebServer;
import io.slipway.pipeline.timeseries.settings.Settings;
import io.slipway.pipeline.timeseries.sinks.SinkReporter;
import io.slipway.pipeline.timeseries.tables.MessageMapper;
import io.slipway.pipeline.timeseries.tables.Options;
import io.slipway.pipeline.timeseries.tables.TableException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The program that writes points from the topic to Cassandra. */
public final class SinkProgram {
    private static final Duration LAG_TIMEOUT = Duration.ofSeconds(2);

    /** A busy broker is not reported as a problem. */
    private static final Duration OUTAGE_TIMEOUT = Duration.ofSeconds(8);

    private final ProgramStatus status = new ProgramStatus("sink", InstantSource.system());
    private volatile @Nullable Running running;

    /** What exists once Kafka and Cassandra have answered. */
    private record Running(Sink sink, Topics topics, PointStore store, LettersApi letters) {}

    private SinkProgram() {}

    public static void main(String[] arguments) {
        Program.main("sink", program -> new SinkProgram().run(program, new Settings(arguments, System.getenv())));
    }

    private void run(Program program, Settings settings) throws Exception {
        WebServer.Address address = WebServer.Address.from(settings, 7183);
        TopicAddress topicAddress = TopicAddress.from(settings);
        Placement placement = Placement.from(settings, System.getenv());
        String givenGroup = settings.text("KAFKA_GROUP", "");
        int batchRows = settings.number("BATCH_ROWS", 100, 1, 10_000);
        int maxInFlight = settings.number("MAX_IN_FLIGHT", 128, 1, 10_000);
        MessageMapper mapper = mapper(settings, topicAddress);
        var metrics = new MetricsApi(settings, this::counters);
        settings.check();

        program.closeAtEnd(metrics.listen(address));
        program.closeAtEnd(WebServer.start(
                address, status, this::countersWithLag, metrics.before(request -> respond(request, topicAddress))));
        Cassandra cassandra = program.closeAtEnd(new Cassandra());
        Keyspace keyspace =
                program.retry(() -> cassandra.keyspace(placement.store(cassandra)), StoreException.class, status);
        if (keyspace == null) {
            return;
        }
        Topics topics = program.retry(() -> created(topicAddress), KafkaUnavailableException.class, status);
        if (topics == null) {
            return;
        }
        program.closeAtEnd(topics);
        PointStore store = Migration.await(program, keyspace, status);
        if (store == null) {
            return;
        }
        String group = givenGroup.isEmpty()
                ? program.retry(() -> placement.group(keyspace), StoreException.class, status)
                : givenGroup;
        if (group == null) {
            return;
        }
        var plan = new Sink.Plan(
                topicAddress,
                group,
                batchRows,
                maxInFlight,
                Runtime.getRuntime().maxMemory() / 4,
                mapper);
        var started = new Sink(plan, store, InstantSource.system(), status);
        var letters = new LettersApi(topicAddress, store, store.watchTables(), mapper(settings, topicAddress));
        running = new Running(started, topics, store, letters);
        program.onStop(started::stop);
        status.running();
        program.closeAtEnd(new SinkReporter(
                        topicAddress.topic(),
                        store.sinkReports(),
                        InstantSource.system(),
                        () -> topics.lag(plan.group(), OUTAGE_TIMEOUT) < 0
                                ? "Kafka at " + topicAddress.servers() + " does not answer"
                                : status.error())
                .start());
        started.run();
    }

    /** How the messages of the topic become points; null if they are points. */
    private static @Nullable MessageMapper mapper(Settings settings, TopicAddress topics) {
        String mapping = settings.text("MAPPING", "");
        try {
            return mapping.isEmpty() ? null : new MessageMapper(Options.parse(mapping), topics.topic());
        } catch (TableException e) {
            settings.problem(
                    "MAPPING",
                    mapping,
                    "the options that 'slipway pipeline preview' shows for a file with some messages: "
                            + String.join("; ", e.problems()));
            return null;
        }
    }

    private Response respond(Request request, TopicAddress topics) {
        if (LettersApi.PATHS.contains(request.path())) {
            Running now = running;
            return now == null
                    ? Response.error(503, "the sink is " + status.unhealthy())
                    : now.letters().respond(request);
        }
        if (!request.path().equals("/dead-letters")) {
            return Response.error(404, "unknown path " + request.path());
        }
        if (!request.method().equals("GET")) {
            return Response.error(405, "method " + request.method() + " is not supported here, expected GET");
        }
        try {
            return Response.json(200, Map.of("deadLetters", DeadLetters.newest(topics, LettersApi.last(request))));
        } catch (IllegalArgumentException e) {
            return Response.error(400, String.valueOf(e.getMessage()));
        } catch (KafkaUnavailableException e) {
            return Response.error(503, String.valueOf(e.getMessage()));
        }
    }

    private static Topics created(TopicAddress address) {
        var topics = new Topics(address);
        try {
            topics.create();
            return topics;
        } catch (RuntimeException e) {
            topics.close();
            throw e;
        }
    }

    private Map<String, Object> counters() {
        Running now = running;
        var counters = new LinkedHashMap<String, Object>();
        if (now != null) {
            counters.putAll(now.sink().counters());
            counters.put("pointsInFuture", now.store().pointsInFuture());
            counters.put("group", now.sink().group());
        }
        return counters;
    }

    private Map<String, Object> countersWithLag() {
        Running now = running;
        Map<String, Object> counters = counters();
        if (now != null) {
            counters.put("lag", now.topics().lag(now.sink().group(), LAG_TIMEOUT));
        }
        return counters;
    }
}
