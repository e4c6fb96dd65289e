package io.slipway.routing;

import io.slipway.client.EdgeStatus;
import io.slipway.client.json.Json;
import io.slipway.endpoints.EndpointFeed;
import io.slipway.endpoints.Proxies;
import io.slipway.http.Headers;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.NetworkTransport;
import io.slipway.http.Router;
import io.slipway.http.paths.Component;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Route;
import io.slipway.http.paths.Routes;
import io.slipway.http.paths.Shows;
import io.slipway.http.paths.Sight;
import io.slipway.json.JsonCodec;
import io.slipway.marathonapi.ServiceLabels;
import io.slipway.runtime.web.ServiceLogin;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;

/** What load balancers serve, as far as the caller may see it. Their own pages have the routes of all teams. */
public final class RoutesApi implements HttpHandler {
    private static final String PATH = "/net/v1/routes";

    private static final Routes<RoutesApi> ROUTES = Routes.of(Route.of(
                    "listEdgeRoutes", "GET", PATH, Need.VIEW, "Lists the routes of each instance of edge, with errors.")
            .shows(Shows.OWN)
            .returns(200, EdgeStatus.Listing.class)
            .by((api, request, path) -> api.list(Sight.of(request))));

    /** What it serves. */
    public static final Component COMPONENT = Component.of("routes", PATH).serves(ROUTES);

    private static final Duration WAIT = Duration.ofSeconds(5);

    private final Router router = ROUTES.router(this);
    private final NetworkTransport tasks = new NetworkTransport(URI.create("http://127.0.0.1"), WAIT, WAIT);
    private final EndpointFeed feed;
    private final Proxies proxies;
    private final Function<String, Optional<String>> secrets;

    /** @param secrets the value of a secret */
    public RoutesApi(EndpointFeed feed, Proxies proxies, Function<String, Optional<String>> secrets) {
        this.proxies = proxies;
        this.feed = feed;
        this.secrets = secrets;
    }

    @Override
    public CompletionStage<HttpResponse> handle(HttpRequest request) {
        return router.handle(request).thenApply(response -> response);
    }

    /** Only the apps that may report as load balancers are asked. An instance that does not answer is left out. */
    private CompletionStage<HttpResponse> list(Sight sight) {
        List<CompletableFuture<Optional<EdgeStatus>>> pages = new ArrayList<>();
        Set<String> reporting =
                proxies.balancers().stream().map(Proxies.About::task).collect(Collectors.toSet());
        feed.apps().values().stream()
                .filter(app -> app.app().labels().containsKey("DCOS_PACKAGE_NAME"))
                .flatMap(app -> ServiceLabels.of(app.app().labels()).stream()
                        .flatMap(labels -> ServiceRoute.all(labels.name(), app).stream()))
                .forEach(edge -> edge.backends().stream()
                        .filter(instance -> reporting.contains(instance.task()))
                        .forEach(instance -> pages.add(ask(edge, instance, sight))));
        return CompletableFuture.allOf(pages.toArray(CompletableFuture<?>[]::new))
                .thenApply(done -> HttpResponse.json(
                        200,
                        JsonCodec.PLAIN.bytes(new EdgeStatus.Listing(pages.stream()
                                .flatMap(page -> page.join().stream())
                                .toList()))));
    }

    private CompletableFuture<Optional<EdgeStatus>> ask(ServiceRoute edge, ServiceRoute.Backend instance, Sight sight) {
        Headers login = Optional.of(edge.password())
                .filter(path -> !path.isEmpty())
                .flatMap(secrets)
                .map(password -> Headers.of("Authorization", ServiceLogin.header(password)))
                .orElse(Headers.NONE);
        return tasks.to(instance.address())
                .send(HttpRequest.get("/status").withHeaders(login))
                .thenApply(response -> Optional.of(response)
                        .filter(any -> response.status() == 200)
                        .map(any -> within(
                                sight,
                                Json.parse(response.body()).as(EdgeStatus.class),
                                edge.labels().name())))
                .exceptionally(failure -> Optional.empty());
    }

    /** Certificates are left out, because one can have the hosts of several teams. */
    static EdgeStatus within(Sight sight, EdgeStatus page, String name) {
        // The name of a deployment group ends with its path.
        List<EdgeStatus.Route> routes = page.routes().stream()
                .filter(route -> sight.sees(route.service().replaceFirst("^the .* ", "")))
                .toList();
        List<EdgeStatus.Fault> faults = page.faults().stream()
                .filter(fault -> !fault.app().isEmpty() && sight.sees(fault.app()))
                .toList();
        return new EdgeStatus(
                name,
                page.host(),
                page.serves(),
                routes,
                Optional.empty(),
                faults.stream().map(EdgeStatus.Fault::reason).toList(),
                faults,
                Optional.empty());
    }
}
