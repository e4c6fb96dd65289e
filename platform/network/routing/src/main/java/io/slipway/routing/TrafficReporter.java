package io.slipway.routing;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.endpoints.ProxyKind;
import io.slipway.endpoints.TaskTraffic;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.json.Json;
import io.slipway.json.JsonPart;
import io.slipway.runtime.time.Pause;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The side of a proxy in a master or an agent: a thread that always has a report under way. */
public final class TrafficReporter implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(TrafficReporter.class);
    private static final Duration PAUSE = Duration.ofMillis(500);

    private final Source source;
    private final Supplier<List<Supplier<HttpTransport>>> masters;
    private final Thread thread = new Thread(this::run, "traffic-reports");
    private Set<String> wanted = Set.of();

    /**
     * A proxy.
     *
     * @param id tells it from all others, and from its earlier processes
     * @param used whether it leads to any task; otherwise it does not report
     * @param traffic what it knows of some tasks; may block
     */
    public record Source(
            String id,
            String host,
            ProxyKind kind,
            BooleanSupplier used,
            Function<Set<String>, Map<String, TaskTraffic>> traffic) {}

    private TrafficReporter(Source source, Supplier<List<Supplier<HttpTransport>>> masters) {
        this.source = source;
        this.masters = masters;
    }

    /** @param masters the likely leader first; they may take more than 5 s to respond */
    public static TrafficReporter start(Source source, Supplier<List<Supplier<HttpTransport>>> masters) {
        TrafficReporter reporter = new TrafficReporter(source, masters);
        reporter.thread.setDaemon(true);
        reporter.thread.start();
        return reporter;
    }

    private void run() {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                if ((wanted.isEmpty() && !source.used().getAsBoolean()) || !reportToAny()) {
                    Pause.unlessInterrupted(PAUSE);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean reportToAny() throws InterruptedException {
        for (Supplier<HttpTransport> master : masters.get()) {
            try {
                HttpResponse.Full response = master.get()
                        .send(HttpRequest.json("POST", TrafficApi.NODE, report().toString()))
                        .get();
                if (response.status() == 200) {
                    wanted = Set.copyOf(
                            JsonPart.root(Json.parse(response.body())).list("tasks", JsonPart::text));
                    return true;
                }
            } catch (ExecutionException | RuntimeException e) {
                LOG.debug("cannot report traffic to a master", e);
            }
        }
        return false;
    }

    private JsonNode report() {
        Map<String, TaskTraffic> known =
                wanted.isEmpty() ? Map.of() : source.traffic().apply(wanted);
        return Json.object()
                .put("id", source.id())
                .put("host", source.host())
                .put("kind", source.kind().name())
                .set("tasks", Json.array(wanted, task -> json(task, known.getOrDefault(task, TaskTraffic.NONE))));
    }

    private static JsonNode json(String task, TaskTraffic traffic) {
        return Json.object()
                .put("task", task)
                .put("weight", traffic.weight())
                .put("open", traffic.open())
                .put("requests", traffic.counts().requests())
                .put("errors", traffic.counts().errors())
                .put("millis", traffic.counts().millis());
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
