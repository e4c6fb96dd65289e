package io.slipway.routing;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.endpoints.AppEndpoints;
import io.slipway.endpoints.Endpoint;
import io.slipway.endpoints.EndpointFeed;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.Router;
import io.slipway.http.VersionedFeed;
import io.slipway.http.paths.Component;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Parameter;
import io.slipway.http.paths.Route;
import io.slipway.http.paths.Routes;
import io.slipway.http.paths.Shows;
import io.slipway.http.paths.Sight;
import io.slipway.json.Json;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.DrainLabels;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.Timestamps;
import io.slipway.runtime.collections.PersistentMap;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The part of the endpoint feed that load balancers need. A request waits for a change. Thread-safe. */
public final class EndpointsApi implements HttpHandler, AutoCloseable {
    private static final String PATH = "/net/v1/endpoints";

    private static final Routes<EndpointsApi> ROUTES = Routes.of(
            Route.of("listEndpoints", "GET", PATH, Need.VIEW, "Lists the apps for load balancers, with their tasks.")
                    .shows(Shows.ROUTES)
                    .query(Parameter.text("since", "Wait until the version is another than this."))
                    .returns(200, "version:text apps:[BalancedApp]")
                    .by((api, request, path) -> api.list(request)));

    /** What it serves. */
    public static final Component COMPONENT = Component.of("endpoints", PATH).serves(ROUTES);

    private static final Duration WAIT = Duration.ofSeconds(10);

    private final Router router = ROUTES.router(this);
    private final VersionedFeed<PersistentMap<PathId, AppEndpoints>> versions;

    /** @param process tells its versions from those of other masters and earlier processes */
    public EndpointsApi(EndpointFeed feed, String process) {
        this.versions = new VersionedFeed<>(process, 1);
        versions.publish(PersistentMap.of());
        feed.subscribe((before, after) -> before.changesTo(after, (id, old, app) -> changed(id, app)));
    }

    private synchronized void changed(PathId id, @Nullable AppEndpoints app) {
        versions.present().ifPresent(apps -> {
            if (app != null
                    && (app.app().isBalanced()
                            || !app.definitions(RunSpec::isBalanced).isEmpty())) {
                versions.publish(apps.with(id, app));
            } else if (apps.containsKey(id)) {
                versions.publish(apps.without(id));
            }
        });
    }

    @Override
    public CompletionStage<HttpResponse> handle(HttpRequest request) {
        return router.handle(request).thenApply(response -> response);
    }

    private CompletionStage<HttpResponse> list(HttpRequest request) {
        String known = request.query().first("since").orElse("");
        // Not on the feed's thread.
        return versions.awaitChange(known, WAIT)
                .thenApplyAsync(any -> versions.page("", (none, apps, version) -> page(apps, version))
                        .map(page -> HttpResponse.json(200, within(Sight.of(request), page)))
                        .orElseGet(() -> HttpResponse.message(503, "this master is stopping")));
    }

    /** The page is written once for all callers. */
    private static byte[] within(Sight sight, byte[] page) {
        if (!sight.isLimited()) {
            return page;
        }
        JsonNode json = Json.parse(page);
        json.withArrayProperty("apps")
                .removeIf(app -> !sight.sees(app.path("id").asText()));
        return Json.bytes(json);
    }

    /** Answers the requests that wait, which would delay the end of the server. */
    @Override
    public synchronized void close() {
        versions.withdraw();
    }

    private static byte[] page(PersistentMap<PathId, AppEndpoints> apps, String version) {
        return Json.bytes(
                Json.object().put("version", version).set("apps", Json.array(apps.values(), EndpointsApi::json)));
    }

    /** Load balancers that do not read {@code versions} use the labels of the one that gets most requests. */
    private static JsonNode json(AppEndpoints known) {
        List<AppEndpoints.Version> versions = known.versions();
        AppEndpoints.Version main = versions.stream()
                .reduce((one, later) -> share(one) > share(later) ? one : later)
                .orElseThrow();
        ObjectNode json = json(new AppEndpoints.Version(main.app(), known.endpoints(), main.unreachable()));
        return versions.size() == 1 ? json : json.set("versions", Json.array(versions, EndpointsApi::json));
    }

    private static long share(AppEndpoints.Version version) {
        return version.endpoints().stream()
                .filter(one -> one.state() == Endpoint.State.READY)
                .mapToLong(Endpoint::weight)
                .sum();
    }

    private static ObjectNode json(AppEndpoints.Version known) {
        RunSpec app = known.app();
        ObjectNode json = Json.object()
                .put("id", app.id().toString())
                .put("configuredAt", Timestamps.format(app.versionInfo().lastConfigChangeAt()));
        json.put("responseSeconds", DrainLabels.responseTime(app).toSeconds());
        ObjectNode labels = json.putObject("labels");
        app.labels().forEach((name, value) -> {
            if (name.startsWith(AppDefinition.BALANCER_LABELS)) {
                labels.put(name, value);
            }
        });
        app.servicePorts().forEach(json.putArray("servicePorts")::add);
        app.httpPortIndexes().forEach(json.putArray("httpPortIndexes")::add);
        if (app.portRequests().stream().anyMatch(port -> port.hostPort() == null)) {
            app.portRequests().stream()
                    .map(port -> Objects.requireNonNullElse(port.containerPort(), 0))
                    .forEach(json.putArray("containerPorts")::add);
        }
        if (!known.unreachable().isEmpty()) {
            json.set("unreachable", Json.array(known.unreachable(), EndpointsApi::json));
        }
        return json.set("endpoints", Json.array(known.endpoints(), EndpointsApi::json));
    }

    private static JsonNode json(Endpoint endpoint) {
        ObjectNode json = Json.object()
                .put("task", endpoint.taskId())
                .put("host", endpoint.host())
                .put("state", endpoint.state().name())
                .put("weight", endpoint.weight());
        endpoint.ports().forEach(json.putArray("ports")::add);
        return endpoint.address().isEmpty() ? json : json.put("address", endpoint.address());
    }
}
