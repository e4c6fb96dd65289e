package io.slipway.routing;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.endpoints.ProxyKind;
import io.slipway.endpoints.TaskTraffic;
import io.slipway.http.FeedFollower;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpTransport;
import io.slipway.json.Json;
import io.slipway.json.JsonPart;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/** The side of a proxy in a master or an agent: a thread that always has a report under way. */
public final class TrafficReporter implements FeedFollower.Copy {
    private final Source source;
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

    private TrafficReporter(Source source) {
        this.source = source;
    }

    /** @param masters the likely leader first; they may take more than 5 s to respond */
    public static FeedFollower start(Source source, Supplier<List<Supplier<HttpTransport>>> masters) {
        return new FeedFollower("traffic-reports", masters, new TrafficReporter(source));
    }

    @Override
    public boolean isWanted() {
        return !wanted.isEmpty() || source.used().getAsBoolean();
    }

    @Override
    public HttpRequest request() {
        return HttpRequest.json("POST", TrafficApi.NODE, report().toString());
    }

    @Override
    public void accept(byte[] page) {
        wanted = Set.copyOf(JsonPart.root(Json.parse(page)).list("tasks", JsonPart::text));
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
}
