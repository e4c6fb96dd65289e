package io.slipway.membership;

import io.slipway.client.LogFormat;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.Router;
import io.slipway.http.paths.Component;
import io.slipway.http.paths.Follower;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Route;
import io.slipway.http.paths.Routes;
import io.slipway.http.paths.Shows;
import io.slipway.json.JsonCodec;
import io.slipway.replication.FormatLevel;
import io.slipway.replication.raft.RaftLog;
import io.slipway.runtime.config.ConfigException;
import io.slipway.runtime.loop.Failures;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Shows and raises the format level of the log, on the leader. Thread-safe. */
public final class FormatApi implements HttpHandler {
    private static final String PATH = MastersApi.PREFIX + "/format";
    private static final String FINALIZE = PATH + "/finalize";

    private static final Routes<FormatApi> ROUTES = Routes.of(
            Route.of("getFormat", "GET", PATH, Need.VIEW, "Returns the format level of the log.")
                    .follower(Follower.READ)
                    .shows(Shows.NO_DEFINITIONS)
                    .returns(200, LogFormat.class)
                    .by((api, request, path) -> CompletableFuture.completedFuture(api.status())),
            Route.of("finalizeUpgrade", "POST", FINALIZE, Need.ADMINISTER, "Raises the format level to the latest.")
                    .returns(200, LogFormat.class)
                    .by((api, request, path) -> api.finalizeUpgrade()));

    /** What it serves. */
    public static final Component COMPONENT =
            Component.of("format", PATH).serves(ROUTES).measured(MastersApi.PREFIX);

    private static final Logger LOG = LoggerFactory.getLogger(FormatApi.class);
    private static final int PROBLEMS_SHOWN = 10;

    private final Router router = ROUTES.router(this);
    private final RaftLog log;
    private final Supplier<CompletableFuture<List<String>>> agentProblems;

    /** @param agentProblems returns a message for each agent that is not known to be upgraded */
    public FormatApi(RaftLog log, Supplier<CompletableFuture<List<String>>> agentProblems) {
        this.log = log;
        this.agentProblems = agentProblems;
    }

    @Override
    public CompletionStage<? extends HttpResponse> handle(HttpRequest request) {
        return router.handle(request);
    }

    private HttpResponse status() {
        int level = log.formatLevel();
        return HttpResponse.json(200, JsonCodec.PLAIN.bytes(new LogFormat(level, FormatLevel.LATEST)));
    }

    private CompletionStage<HttpResponse> finalizeUpgrade() {
        if (log.formatLevel() == FormatLevel.LATEST) {
            return CompletableFuture.completedFuture(status());
        }
        return agentProblems
                .get()
                .thenCompose(
                        problems -> problems.isEmpty() ? raise() : CompletableFuture.completedFuture(refusal(problems)))
                .exceptionally(failure -> Failures.cause(failure) instanceof ConfigException masters
                        ? refusal(masters.problems())
                        : MastersApi.failed(failure));
    }

    private CompletableFuture<HttpResponse> raise() {
        return log.raiseFormatLevel().thenApply(done -> {
            LOG.info("the upgrade is finalized: the log has format level {}", log.formatLevel());
            return status();
        });
    }

    private static HttpResponse refusal(List<String> problems) {
        int shown = Math.min(problems.size(), PROBLEMS_SHOWN);
        return HttpResponse.message(
                409,
                "cannot finalize the upgrade: " + String.join("; ", problems.subList(0, shown))
                        + (shown < problems.size() ? "; and " + (problems.size() - shown) + " more" : "")
                        + ". Nothing was changed.");
    }
}
