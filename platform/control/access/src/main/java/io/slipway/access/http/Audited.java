package io.slipway.access.http;

import io.slipway.access.audit.Audit;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import java.util.concurrent.CompletionStage;

/** Writes the requests that change something, and their results, to the audit log. Thread-safe. */
public record Audited(Callers callers, Audit audit, HttpHandler inside) implements HttpHandler {
    @Override
    public CompletionStage<? extends HttpResponse> handle(HttpRequest request) {
        if (!audit.concerns(request)) {
            return inside.handle(request);
        }
        Caller caller = callers.of(request); // before the call, which may revoke this token
        String targets = audit.targets(request);
        return inside.handle(request).whenComplete((response, failure) -> {
            int status = response == null ? 500 : response.status();
            if (caller instanceof Caller.Known known) {
                String about = response == null
                        ? targets
                        : response.headers()
                                .first(HttpResponse.NODE)
                                .filter(any -> targets.isEmpty())
                                .orElse(targets);
                audit.call(request, about, known.identity(), known.token(), status);
            }
        });
    }
}
