package io.slipway.routing;

import io.slipway.endpoints.EndpointFeed;
import io.slipway.endpoints.ProxyKind;
import io.slipway.http.DoorProof;
import io.slipway.http.Headers;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.paths.Component;
import io.slipway.http.paths.Follower;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Route;
import io.slipway.marathonapi.PathId;
import io.slipway.runtime.time.Clock;
import io.slipway.runtime.web.ServiceLogin;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Sends requests for {@code /service/NAME/...} to the app that has this service name, by the rules of {@link
 * RouteTable} and {@link Balancer}. Thread-safe.
 */
public final class ServiceProxy implements HttpHandler {
    /** The prefix of all services. */
    public static final String PREFIX = "/service";

    /** All paths that {@link #serves} accepts. Each master knows the endpoints, so followers respond themselves. */
    public static final Component COMPONENT = Component.of("services", PREFIX)
            .passes(Route.passed("", PREFIX + "/**", Need.SERVICE, "services of apps, by their names")
                    .follower(Follower.HERE));

    /** Services that are part of the master, not apps. */
    private static final List<String> OWN = List.of(PREFIX + "/marathon", PREFIX + "/metronome");

    private final RouteTable routes;
    private final ServiceAccess access;
    private final Supplier<CompletableFuture<Boolean>> caughtUp;
    private final boolean secure;

    /**
     * Follows a feed.
     *
     * @param access who may use services
     * @param caughtUp whether the feed and the users are complete; not while a master reads its log
     * @param secure whether clients use TLS
     */
    public ServiceProxy(
            EndpointFeed feed,
            ServiceAccess access,
            Supplier<CompletableFuture<Boolean>> caughtUp,
            Clock clock,
            boolean secure) {
        this.routes = new RouteTable(clock);
        this.access = access;
        this.caughtUp = caughtUp;
        this.secure = secure;
        feed.subscribe(routes);
    }

    /** This proxy, for a {@link TrafficReporter}. */
    public TrafficReporter.Source source(String id, String host) {
        return new TrafficReporter.Source(
                id,
                host,
                ProxyKind.FRONT_DOOR,
                () -> !routes.isEmpty(),
                tasks -> CompletableFuture.completedFuture(routes.traffic(tasks)));
    }

    /** The apps that have a service name. */
    public List<PathId> apps() {
        return routes.apps();
    }

    /** Whether a decoded path is one of a service, so that its request goes on with its body. */
    public static boolean serves(String path) {
        return path.startsWith(PREFIX + "/") && OWN.stream().noneMatch(own -> (path + "/").startsWith(own + "/"));
    }

    @Override
    public CompletionStage<? extends HttpResponse> handle(HttpRequest request) {
        CompletableFuture<Boolean> complete = caughtUp.get();
        boolean certain = complete.getNow(false);
        HttpResponse response = respond(request);
        return certain || !(response instanceof HttpResponse.Full own && own.status() / 100 == 4)
                ? CompletableFuture.completedFuture(response)
                : complete.thenApply(now -> now ? respond(request) : notYet());
    }

    /** Clients such as Prometheus drop their data after a 4xx, and repeat it after this. */
    private static HttpResponse notYet() {
        HttpResponse response = HttpResponse.message(
                503, "this master does not know all services and users yet; try again in a moment");
        return response.withHeaders(response.headers().with("Retry-After", "1"));
    }

    private HttpResponse respond(HttpRequest request) {
        List<String> segments = Arrays.stream(request.path().split("/"))
                .filter(segment -> !segment.isEmpty())
                .skip(1)
                .toList();
        RouteTable.Service service = routes.find(segments).orElse(null);
        Optional<String> plain = service == null ? routes.withoutSuffix(request.path(), segments) : Optional.empty();
        if (plain.isPresent()) {
            return respond(request.withPath(plain.get()));
        }
        ServiceRoute route = service == null ? null : service.route(client(request));
        ServiceAccess.Decision decision = route == null
                ? access.check(request, PathId.ROOT, false)
                : access.check(request, route.app(), route.labels().ownLogin());
        if (decision instanceof ServiceAccess.Decision.Denied denied) {
            return denied.response().status() == 403 ? forbidden(request) : denied.response();
        }
        if (service == null || route == null) {
            return HttpResponse.text(404, "404 Not Found: service not found.");
        }
        if (reads(request) && request.path().equals(route.prefix())) {
            // relative links only work if the path of the page ends with a slash
            return new HttpResponse.Full(
                    301,
                    Headers.of(
                            "Location", route.prefix() + "/" + request.query().written()),
                    new byte[0]);
        }
        if (route.backends().isEmpty()) {
            service.countUnserved();
            return HttpResponse.message(
                    503, "no instance of the service '" + route.labels().name() + "' is ready now");
        }
        return relay(request, service, route, (ServiceAccess.Decision.Allowed) decision);
    }

    private static boolean reads(HttpRequest request) {
        return request.method().equals("GET") || request.method().equals("HEAD");
    }

    /** The same response whether the service exists or not: names and owners of services are not public. */
    private static HttpResponse forbidden(HttpRequest request) {
        return HttpResponse.message(
                403,
                "there is no service at " + request.path() + ", or you may not use it. Required: " + Need.SERVICE.who()
                        + (reads(request)
                                ? ""
                                : ". Requests of browsers that change something must come from a page of this site"));
    }

    private HttpResponse relay(
            HttpRequest request,
            RouteTable.Service service,
            ServiceRoute route,
            ServiceAccess.Decision.Allowed allowed) {
        ProxyHeaders headers =
                new ProxyHeaders(route, request.headers().first("Host").orElse(""));
        Headers fields = headers.toService(request, allowed.fields(), secure);
        return new HttpResponse.Relay(
                allowed.added(),
                service.balancer().choose(route.backends(), route.labels().sticky() ? client(request) : null),
                route.labels().stripped() ? route.segments() : 0,
                allowed.guest() ? fields : vouched(route, loggedIn(route, fields)),
                (name, value) ->
                        access.setsSessionCookie(name, value) ? Optional.empty() : headers.toClient(name, value));
    }

    private Headers loggedIn(ServiceRoute route, Headers fields) {
        return route.password().isEmpty()
                ? fields
                : access.secret(route.password())
                        .map(secret -> fields.without("Authorization"::equalsIgnoreCase)
                                .with("Authorization", ServiceLogin.header(secret)))
                        .orElse(fields);
    }

    private Headers vouched(ServiceRoute route, Headers fields) {
        return route.proof().isEmpty()
                ? fields
                : access.secret(route.proof())
                        .map(secret -> fields.with(DoorProof.FIELD, DoorProof.of(secret)))
                        .orElse(fields);
    }

    /** The address of the client, also behind another proxy. */
    private static String client(HttpRequest request) {
        return request.headers()
                .first("X-Forwarded-For")
                .map(all -> all.split(",")[0].strip())
                .filter(first -> !first.isEmpty())
                .orElse(request.remoteAddress());
    }
}
