package io.slipway.frontdoor;

import io.slipway.http.Headers;
import io.slipway.http.HtmlPage;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.paths.Component;
import io.slipway.http.paths.Follower;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Route;
import io.slipway.http.paths.Shows;
import io.slipway.ui.UiPages;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The root of the front door: sends browsers to the web UI. Programs get a page with links to the APIs. */
public final class IndexPage implements HttpHandler {
    /** What it serves: this path only. */
    public static final Component COMPONENT = Component.of("page", "/")
            .passes(Route.passed("HEAD", "/", Need.OPEN, "the canonical address, for the dcos CLI")
                    .follower(Follower.HERE))
            .passes(Route.passed("GET", "/", Need.VIEW, "the page of the cluster")
                    .follower(Follower.HERE)
                    .shows(Shows.NO_DEFINITIONS))
            .measured();

    private final HttpResponse.Full page =
            HtmlPage.load(IndexPage.class, "index.html").response(200, Map.of());

    @Override
    public CompletionStage<? extends HttpResponse> handle(HttpRequest request) {
        if (!request.method().equals("GET") && !request.method().equals("HEAD")) {
            return CompletableFuture.completedFuture(new HttpResponse.Full(
                    405, Headers.of("Allow", "GET, HEAD", "Content-Type", "application/json"), new byte[0]));
        }
        boolean browser = request.method().equals("GET")
                && request.headers().first("Accept").orElse("").startsWith("text/html,application/xhtml+xml");
        return CompletableFuture.completedFuture(browser ? UiPages.redirect() : page);
    }
}
