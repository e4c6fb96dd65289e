package io.slipway.routing;

import io.slipway.client.Balancers;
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
import io.slipway.json.JsonCodec;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.DrainLabels;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.Timestamps;
import io.slipway.runtime.collections.PersistentMap;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The part of the endpoint feed that load balancers need. A request waits for a change. Thread-safe. */
public final class EndpointsApi implements HttpHandler, AutoCloseable {
    private static final String PATH = "/net/v1/endpoints";

    private static final Routes<EndpointsApi> ROUTES = Routes.of(
            Route.of("listEndpoints", "GET", PATH, Need.VIEW, "Lists the apps for load balancers, with their tasks.")
                    .shows(Shows.ROUTES)
                    .query(Parameter.text("since", "Wait until the version is another than this."))
                    .returns(200, Balancers.Apps.class)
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
        Balancers.Apps all = JsonCodec.PLAIN.read(page, Balancers.Apps.class);
        return JsonCodec.PLAIN.bytes(new Balancers.Apps(
                all.version(),
                all.apps().stream().filter(app -> sight.sees(app.id())).toList()));
    }

    /** Answers the requests that wait, which would delay the end of the server. */
    @Override
    public synchronized void close() {
        versions.withdraw();
    }

    private static byte[] page(PersistentMap<PathId, AppEndpoints> apps, String version) {
        return JsonCodec.PLAIN.bytes(new Balancers.Apps(
                version, apps.values().stream().map(EndpointsApi::app).toList()));
    }

    /** Load balancers that do not read {@code versions} use the labels of the one that gets most requests. */
    private static Balancers.App app(AppEndpoints known) {
        List<AppEndpoints.Version> versions = known.versions();
        AppEndpoints.Version main = versions.stream()
                .reduce((one, later) -> share(one) > share(later) ? one : later)
                .orElseThrow();
        return app(
                new AppEndpoints.Version(main.app(), known.endpoints(), main.unreachable()),
                versions.size() == 1
                        ? List.of()
                        : versions.stream().map(one -> app(one, List.of())).toList());
    }

    private static long share(AppEndpoints.Version version) {
        return version.endpoints().stream()
                .filter(one -> one.state() == Endpoint.State.READY)
                .mapToLong(Endpoint::weight)
                .sum();
    }

    private static Balancers.App app(AppEndpoints.Version known, List<Balancers.App> versions) {
        RunSpec app = known.app();
        Map<String, String> labels = new LinkedHashMap<>(app.labels());
        labels.keySet().removeIf(name -> !name.startsWith(AppDefinition.BALANCER_LABELS));
        List<Integer> containerPorts = app.portRequests().stream().allMatch(port -> port.hostPort() != null)
                ? List.of()
                : app.portRequests().stream()
                        .map(port -> Objects.requireNonNullElse(port.containerPort(), 0))
                        .toList();
        return new Balancers.App(
                app.id().toString(),
                Timestamps.format(app.versionInfo().lastConfigChangeAt()),
                DrainLabels.responseTime(app).toSeconds(),
                labels,
                app.servicePorts(),
                app.httpPortIndexes(),
                containerPorts,
                known.unreachable().stream().map(EndpointsApi::task).toList(),
                known.endpoints().stream().map(EndpointsApi::task).toList(),
                versions);
    }

    private static Balancers.Task task(Endpoint endpoint) {
        return new Balancers.Task(
                endpoint.taskId(),
                endpoint.host(),
                endpoint.state().name(),
                endpoint.weight(),
                endpoint.ports(),
                Optional.of(endpoint.address()).filter(address -> !address.isEmpty()));
    }
}
