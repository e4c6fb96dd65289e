package io.slipway.access.http;

import io.slipway.access.permissions.Requester;
import io.slipway.access.permissions.Verdict;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.ParsedBody;
import io.slipway.http.paths.PathTable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The API of the scheduler or the master, for components of this process that call it on behalf of users, such as the
 * package manager. Checks each changing request and its results against the permissions of the user in {@code
 * Authorization}. Thread-safe.
 *
 * @param paths the permission that each request at the front door needs
 * @param prefix the path at which the front door serves the same API
 */
public record OnBehalf(Callers callers, PathTable paths, HttpHandler inside, String prefix) implements HttpHandler {
    @Override
    public CompletionStage<? extends HttpResponse> handle(HttpRequest received) {
        HttpRequest request = ParsedBody.shared(received);
        if (request.method().equals("GET") || request.method().equals("HEAD")) {
            return inside.handle(request);
        }
        Caller caller = callers.of(request);
        if (caller instanceof Caller.Unknown unknown) {
            return CompletableFuture.completedStage(Gate.unauthorized(unknown.why()));
        }
        Caller.Known known = (Caller.Known) caller;
        HttpRequest absolute = request.withPath(prefix + request.path());
        Verdict verdict = Verdict.of(known.identity(), paths.match(absolute));
        return verdict.allows()
                ? inside.handle(Gate.reviewed(request, known).with(Requester.class, known.requester()))
                : CompletableFuture.completedStage(HttpResponse.message(verdict.status(), verdict.why()));
    }
}
