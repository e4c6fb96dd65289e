package io.slipway.access.visibility;

import io.slipway.access.permissions.Identity;
import io.slipway.access.permissions.Verdict;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.paths.Match;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Sight;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Passes on allowed requests, as far as their path can do without what the caller must not see. Thread-safe. */
public record LimitedReads(Sights sights, HttpHandler inside) {
    /** Handles a request that {@code who} has the permission for. */
    public CompletionStage<? extends HttpResponse> handle(HttpRequest request, Match match, Identity who, Sight sight) {
        if (!sight.isLimited()) {
            return inside.handle(request);
        }
        HttpRequest limited = request.with(Sight.class, sight);
        if (match.need() != Need.VIEW && match.need() != Need.CALL) {
            return inside.handle(limited);
        }
        return switch (match.shows()) {
            case NO_DEFINITIONS, OWN -> inside.handle(limited);
            case ROUTES -> inside.handle(Verdict.isBalancer(who) || sights.isTaskOfOperators(who) ? request : limited);
            case MESOS_TASKS -> new MesosOutline(sight, inside).handle(limited);
            case OPERATORS_TASKS -> sights.isTaskOfOperators(who) ? inside.handle(request) : hidden(request);
            case NOTHING -> hidden(request);
        };
    }

    private static CompletionStage<HttpResponse> hidden(HttpRequest request) {
        return CompletableFuture.completedStage(HttpResponse.message(403, Sight.hidden(request.path())));
    }
}
