package io.slipway.frontdoor;

import io.slipway.access.enforcement.PageOrigin;
import io.slipway.http.Headers;
import io.slipway.http.HtmlPage;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.SidePort;
import io.slipway.http.SiteGuard;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.PathTable;
import io.slipway.marathonapi.PathId;
import io.slipway.routing.ServiceAccess.Decision;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Keeps the web pages of a team from using a visitor's login for the API, or for the services of other teams.
 *
 * <p>Browsers send the cluster's cookie to all ports of a host, but each port is an origin of its own. So a team's
 * pages run at a port that serves nothing else, and {@link SiteGuard} refuses their requests to all other ports. At
 * the port of the API, programs get the team's responses with a policy under which no script runs. Thread-safe.
 */
public record TeamPages(PagePorts ports, Function<PathId, PageOrigin> origins) {
    private static final HtmlPage PAGE = HtmlPage.load(TeamPages.class, "other-port.html", "*");
    private static final Headers INERT = Headers.of("Content-Security-Policy", "sandbox");

    /** Keeps the ports of these apps open, and no others. */
    public void serve(List<PathId> apps) {
        ports.keep(apps.stream()
                .map(origins)
                .filter(PageOrigin.Own.class::isInstance)
                .map(PageOrigin.Own.class::cast)
                .collect(Collectors.toSet()));
    }

    /** At the ports of teams, passes on only the requests for services. */
    public HttpHandler inFrontOf(PathTable paths, HttpHandler door) {
        return request -> request.attached(SidePort.class).isPresent() && paths.need(request) != Need.SERVICE
                ? CompletableFuture.completedStage(notHere(request))
                : door.handle(request);
    }

    /** @param byLogin what the caller's permissions allow */
    Decision check(HttpRequest request, PathId app, Decision byLogin) {
        PageOrigin origin = origins.apply(app);
        Optional<SidePort> side = request.attached(SidePort.class);
        if (side.isPresent()) {
            boolean here = origin instanceof PageOrigin.Own own
                    && own.number() == side.get().id();
            // The team's scripts could read a login form at this port.
            boolean asksToLogIn = byLogin instanceof Decision.Denied denied
                    && denied.response()
                            .headers()
                            .first("Content-Type")
                            .orElse("")
                            .startsWith("text/html");
            return here && !asksToLogIn ? byLogin : new Decision.Denied(notHere(request));
        }
        if (origin instanceof PageOrigin.Cluster || !(byLogin instanceof Decision.Allowed allowed)) {
            return byLogin;
        }
        boolean person = SiteGuard.followsLink(request)
                && request.headers().first("Authorization").isEmpty();
        return person && origin instanceof PageOrigin.Own own
                ? new Decision.Denied(toOwnPort(own, app))
                : new Decision.Allowed(allowed.fields(), INERT, allowed.guest());
    }

    private HttpResponse toOwnPort(PageOrigin.Own own, PathId app) {
        String trust = "An admin who trusts its developers with the logins of all visitors can serve it here instead:"
                + " slipway policy allow " + app + " cluster-origin";
        OptionalInt port = ports.of(own);
        return port.isPresent()
                ? toPort(
                        port.getAsInt(),
                        "The pages of " + own.path() + " have a port of their own, so that they cannot use your login.",
                        trust)
                : HttpResponse.message(
                        503,
                        "the pages of " + own.path() + " need a port, and " + PagePorts.OPEN_MAX
                                + " other paths have one, which is the limit. " + trust);
    }

    /** The same for all paths, so that a page does not learn what exists. */
    private HttpResponse notHere(HttpRequest request) {
        return SiteGuard.followsLink(request)
                ? toPort(ports.ofApi(), "This page is at the cluster's main port.", "")
                : HttpResponse.message(
                        404, "this port only has the pages of one team; the cluster is at port " + ports.ofApi());
    }

    /** A page and no redirect, so that it can say what to do if a firewall blocks the port. */
    private static HttpResponse toPort(int port, String reason, String otherwise) {
        HttpResponse page =
                PAGE.response(200, Map.of("port", String.valueOf(port), "reason", reason, "otherwise", otherwise));
        return page.withHeaders(page.headers().with("Cache-Control", "no-store"));
    }
}
