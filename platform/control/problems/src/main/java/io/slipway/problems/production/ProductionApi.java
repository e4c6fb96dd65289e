package io.slipway.problems.production;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.client.Production;
import io.slipway.http.HttpError;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.ParsedBody;
import io.slipway.http.paths.Component;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Parameter;
import io.slipway.http.paths.Route;
import io.slipway.http.paths.Routes;
import io.slipway.http.paths.Shows;
import io.slipway.http.paths.Sight;
import io.slipway.json.Json;
import io.slipway.json.JsonCodec;
import io.slipway.json.JsonException;
import io.slipway.problems.production.Acceptances.Acceptance;
import io.slipway.replication.Decision;
import io.slipway.replication.NotLeadingException;
import io.slipway.replication.ReplicatedLog;
import io.slipway.replication.Shell;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.words.Suggestions;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * {@code /slipway/v1/production}: finds the gaps for each request, and keeps those that are accepted. Thread-safe.
 */
public final class ProductionApi {
    private static final String PATH = "/slipway/v1/production";
    private static final int REASON_MAX = 500;
    private static final Parameter GAP = Parameter.text("gap", "The id of the gap.");

    private static final Routes<ProductionApi> ROUTES = Routes.of(
            Route.of("listGaps", "GET", PATH, Need.VIEW, "Lists what the cluster lacks for production.")
                    .shows(Shows.OWN)
                    .returns(200, Production.Gaps.class)
                    .by((api, request, path) -> api.list(request)),
            Route.of("acceptGap", "PUT", PATH + "/accepted", Need.OPERATE, "Accepts a gap, with a reason.")
                    .query(GAP)
                    .reads(Production.Reason.class)
                    .returns(204)
                    .by((api, request, path) -> api.accept(request)),
            Route.of("reopenGap", "DELETE", PATH + "/accepted", Need.OPERATE, "Takes the acceptance of a gap back.")
                    .query(GAP)
                    .returns(204)
                    .by((api, request, path) -> api.reopen(gap(request))));

    /** What it serves. */
    public static final Component COMPONENT = Component.of("production", PATH).serves(ROUTES);

    private final Shell<Acceptances, Acceptances.Change, Void> shell;
    private final Supplier<CompletableFuture<ClusterFacts>> facts;
    private final Function<HttpRequest, String> users;

    /**
     * Joins the log, which must not have been started.
     *
     * @param users names the sender of a request
     */
    public ProductionApi(
            ComponentContext context,
            ReplicatedLog log,
            Supplier<CompletableFuture<ClusterFacts>> facts,
            Function<HttpRequest, String> users) {
        this.shell = new Shell<>(
                context.loop(),
                log,
                "production",
                new Acceptances(),
                effect -> {},
                new Shell.LeadershipListener<>() {});
        this.facts = facts;
        this.users = users;
    }

    /** Serves {@link #COMPONENT}. */
    public HttpHandler handler() {
        return ROUTES.router(this)
                .onFailure(JsonException.class, HttpError::invalidBody)
                .onFailure(NotLeadingException.class, HttpError.as(503));
    }

    /** On no event loop, because it searches all definitions. */
    private CompletableFuture<List<Gap>> gaps() {
        return facts.get().thenApplyAsync(ClusterGaps::find);
    }

    private CompletableFuture<HttpResponse> list(HttpRequest request) {
        Sight sight = Sight.of(request);
        CompletableFuture<Map<String, Acceptance>> stored = shell.submit((state, now) -> Decision.reply(state.all()));
        return stored.thenCombine(gaps(), (accepted, gaps) -> {
            List<Production.Gap> rows = gaps.stream()
                    .filter(gap -> gap.path().isEmpty() || sight.sees(gap.path()))
                    .map(gap -> new Production.Gap(
                            gap.id(),
                            gap.kind(),
                            gap.path(),
                            gap.cause(),
                            gap.next(),
                            Optional.ofNullable(accepted.get(gap.id()))
                                    .map(one -> new Production.Acceptance(one.reason(), one.by(), one.at()))))
                    .toList();
            return HttpResponse.json(200, JsonCodec.PLAIN.bytes(new Production.Gaps(rows)));
        });
    }

    private static String gap(HttpRequest request) {
        return request.query()
                .first("gap")
                .orElseThrow(() -> new HttpError(400, "the parameter 'gap' is missing; expected the id of a gap"));
    }

    private CompletableFuture<HttpResponse> accept(HttpRequest request) {
        String id = gap(request);
        String reason = JsonCodec.PLAIN
                .read(ParsedBody.take(request, JsonNode.class, Json::parse), Production.Reason.class)
                .reason()
                .orElse("")
                .strip();
        if (reason.isEmpty() || reason.length() > REASON_MAX) {
            throw new HttpError(400, "reason: expected 1 to " + REASON_MAX + " characters that say why it may stay");
        }
        String user = users.apply(request);
        return gaps().thenCompose(gaps -> {
            requireAmong(id, gaps.stream().map(Gap::id).toList(), "gap");
            return shell.submit((state, now) -> stored(
                    new Acceptances.Accepted(id, new Acceptance(reason, user, now.truncatedTo(ChronoUnit.SECONDS)))));
        });
    }

    private CompletableFuture<HttpResponse> reopen(String id) {
        return shell.submit((state, now) -> {
            requireAmong(id, state.all().keySet(), "accepted gap");
            return stored(new Acceptances.Reopened(id));
        });
    }

    private static Decision<Acceptances.Change, Void, HttpResponse> stored(Acceptances.Change change) {
        return new Decision<>(List.of(change), List.of(), HttpResponse.empty(204));
    }

    private static void requireAmong(String id, Collection<String> known, String what) {
        if (!known.contains(id)) {
            throw new HttpError(
                    404,
                    "there is no " + what + " '" + id + "'; "
                            + Suggestions.nearest(id, known)
                                    .map(near -> "did you mean " + near + "?")
                                    .orElse("'slipway health --production' lists them"));
        }
    }
}
