package io.slipway.pipeline.timeseries;

import io.slipway.pipeline.timeseries.kafka.KafkaUnavailableException;
import io.slipway.pipeline.timeseries.kafka.Source;
import io.slipway.pipeline.timeseries.kafka.TopicAddress;
import io.slipway.pipeline.timeseries.kafka.Topics;
import io.slipway.pipeline.timeseries.rows.Input;
import io.slipway.pipeline.timeseries.rows.RowReader;
import io.slipway.pipeline.timeseries.serving.ProgramStatus;
import io.slipway.pipeline.timeseries.serving.Response;
import io.slipway.pipeline.timeseries.serving.WebServer;
import io.slipway.pipeline.timeseries.settings.Settings;
import io.slipway.pipeline.timeseries.tables.Format;
import io.slipway.pipeline.timeseries.tables.Options;
import io.slipway.pipeline.timeseries.tables.TableException;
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
        TopicAddress topics = TopicAddress.from(settings);
        var input = new Input(settings.text("SOURCE", Input.SAMPLE));
        Format format = format(settings);
        var plan = new Source.Plan(
                topics,
                input.name(),
                settings.number("RATE", 0, 0, Integer.MAX_VALUE),
                settings.number("ROWS", 0, 0, Integer.MAX_VALUE),
                Path.of(System.getProperty("java.io.tmpdir")),
                Runtime.getRuntime().maxMemory() / 3);
        settings.check();
        var status = new ProgramStatus("source", InstantSource.system());
        var started = new AtomicReference<@Nullable Source>();
        program.closeAtEnd(WebServer.start(
                address,
                status,
                () -> counters(started.get()),
                request -> Response.error(404, "unknown path " + request.path())));
        if (program.retry(() -> createTopics(topics), KafkaUnavailableException.class, status) == null) {
            return;
        }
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

    private static boolean createTopics(TopicAddress address) {
        try (var topics = new Topics(address)) {
            topics.create();
            return true;
        }
    }
}
