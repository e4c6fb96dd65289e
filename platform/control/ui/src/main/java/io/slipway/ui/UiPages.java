package io.slipway.ui;

import io.slipway.http.Headers;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.paths.Component;
import io.slipway.http.paths.Follower;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Route;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** {@code /ui/}: every path has the same page, but for its files. They are read at the first request. Thread-safe. */
public final class UiPages implements HttpHandler {
    /** What it serves. */
    public static final Component COMPONENT = Component.of("web UI", "/ui")
            .passes(Route.passed("GET", "/ui/**", Need.LOGIN, "the files of the web UI")
                    .follower(Follower.HERE));

    private @Nullable UiFiles files;

    /** Sends a browser to the first page. */
    public static HttpResponse.Full redirect() {
        return new HttpResponse.Full(302, Headers.of("Location", "/ui/"), new byte[0]);
    }

    @Override
    public CompletionStage<? extends HttpResponse> handle(HttpRequest request) {
        return CompletableFuture.completedStage(answer(request));
    }

    private HttpResponse answer(HttpRequest request) {
        if (!request.method().equals("GET") && !request.method().equals("HEAD")) {
            HttpResponse.Full refusal = HttpResponse.message(405, "the web UI can only be read: GET");
            return refusal.withHeaders(refusal.headers().with("Allow", "GET, HEAD"));
        }
        if (request.path().equals("/ui")) {
            return redirect();
        }
        if (!request.path().startsWith(UiFiles.ASSETS)) {
            return files().page();
        }
        return files().asset(request.path())
                .map(asset -> asset.response(request))
                .orElseGet(() -> HttpResponse.message(404, "this file is not part of this version; reload the page"));
    }

    private synchronized UiFiles files() {
        if (files == null) {
            files = new UiFiles();
        }
        return files;
    }
}
