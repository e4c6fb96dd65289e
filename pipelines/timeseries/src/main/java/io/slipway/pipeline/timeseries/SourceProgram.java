package io.slipway.pipeline.timeseries;

import io.slipway.pipeline.timeseries.http.ProgramStatus;
import io.slipway.pipeline.timeseries.http.Response;
import io.slipway.pipeline.timeseries.http.WebServer;
import io.slipway.pipeline.timeseries.ingest.files.formats.Input;
import io.slipway.pipeline.timeseries.ingest.files.formats.RowReader;
import io.slipway.pipeline.timeseries.ingest.files.mapping.Format;
import io.slipway.pipeline.timeseries.ingest.files.mapping.Options;
import io.slipway.pipeline.timeseries.ingest.files.mapping.TableException;
import io.slipway.pipeline.timeseries.ingest.kafka.Source;
import io.slipway.pipeline.timeseries.ingest.kafka.TopicAddress;
import io.slipway.pipeline.timeseries.ingest.kafka.Topics;
import io.slipway.pipeline.timeseries.server.Program;
import io.slipway.pipeline.timeseries.settings.Settings;
import io.slipway.pipeline.timeseries.storage.installations.Brokers;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The program that replays a file of events into the topic. It keeps running afterwards to report its status. */
public final class SourceProgram {
    private static final Logger LOG = LoggerFactory.getLogger(SourceProgram.class);

    private SourceProgram() {}

    public static void main(String[] arguments) {
        Program.main("source", program -> run(program, new Settings(arguments, System.getenv())));
    }

    private static void run(Program program, Settings settings) throws Exception {
        WebServer.Address address = WebServer.Address.from(settings, 7182);
        var brokers = Brokers.from(settings, System.getenv());
        if (!brokers.areNamed()) {
            settings.addresses("KAFKA_BOOTSTRAP_SERVERS"); // reports that it is missing
        }
        TopicAddress named = TopicAddress.from(settings, "");
        var input = new Input(settings.text("SOURCE", Input.SAMPLE));
        Format format = format(settings);
        int rate = settings.number("RATE", 0, 0, Integer.MAX_VALUE);
        int maxRows = settings.number("ROWS", 0, 0, Integer.MAX_VALUE);
        settings.check();
        var status = new ProgramStatus("source", InstantSource.system());
        var started = new AtomicReference<@Nullable Source>();
        program.closeAtEnd(WebServer.start(
                address,
                status,
                () -> counters(started.get()),
                request -> Response.error(404, "unknown path " + request.path())));
        TopicAddress topics = program.retry(() -> createTopics(named, brokers), RuntimeException.class, status);
        if (topics == null) {
            return;
        }
        Path folder = Path.of(System.getProperty("java.io.tmpdir"));
        var plan = new Source.Plan(
                topics,
                input.name(),
                rate,
                maxRows,
                folder,
                Runtime.getRuntime().maxMemory() / 3);
        Source source = program.closeAtEnd(new Source(plan, InstantSource.system()));
        started.set(source);
        program.onStop(source::stop);
        status.running();
        LOG.info("sending {} to topic {}", input.location(), topics.topic());
        try (RowReader rows = format.open(input.open())) {
            source.send(rows);
            rows.remarks().forEach(remark -> LOG.warn("{}: {}", input.name(), remark));
        }
        if (!program.isStopping()) {
            LOG.info("all rows were sent: {}", source.counters());
            status.done();
            program.awaitStop();
        }
    }

    private static Format format(Settings settings) {
        Format named = settings.choice("SOURCE_FORMAT", Format.AUTO, Format::of, Format.names());
        String mapping = settings.text("SOURCE_MAPPING", "");
        try {
            return mapping.isEmpty() ? named : Format.mapped(Options.parse(mapping));
        } catch (TableException e) {
            settings.problem(
                    "SOURCE_MAPPING", mapping, "the options that 'slipway pipeline preview' shows: " + e.getMessage());
            return named;
        }
    }

    private static Map<String, Object> counters(@Nullable Source source) {
        return source == null ? Map.of("done", false) : source.counters();
    }

    private static TopicAddress createTopics(TopicAddress named, Brokers brokers) {
        TopicAddress address =
                named.at(brokers.find().orElseThrow(() -> new IllegalStateException(brokers.whyAbsent())));
        try (var topics = new Topics(address)) {
            topics.create();
            return address;
        }
    }
}
