package io.slipway.problems;

import io.slipway.client.ProblemReport;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.Router;
import io.slipway.http.paths.Component;
import io.slipway.http.paths.Follower;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Parameter;
import io.slipway.http.paths.Route;
import io.slipway.http.paths.Routes;
import io.slipway.http.paths.Shows;
import io.slipway.http.paths.Sight;
import io.slipway.json.JsonCodec;
import io.slipway.runtime.health.Incident;
import io.slipway.runtime.health.Problem;
import io.slipway.runtime.health.ProblemList;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** {@code GET /slipway/v1/problems}: the problems of the cluster and of the caller's workloads. Thread-safe. */
public final class ProblemsApi implements HttpHandler {
    private static final String PATH = "/slipway/v1/problems";

    private static final Routes<Supplier<CompletableFuture<ProblemList>>> ROUTES =
            Routes.of(Route.of("listProblems", "GET", PATH, Need.VIEW, "Lists what needs a person.")
                    .follower(Follower.READ)
                    .shows(Shows.OWN)
                    .query(
                            Parameter.whole("limit", "At most so many."),
                            Parameter.text("subject", "Only those of this app, job or node."))
                    .returns(200, ProblemReport.class)
                    .by((list, request, path) -> list.get().thenApply(all -> answer(request, all))));

    /** What it serves. */
    public static final Component COMPONENT = Component.of("problems", PATH).serves(ROUTES);

    private final Router router;

    ProblemsApi(Supplier<CompletableFuture<ProblemList>> list) {
        router = ROUTES.router(list);
    }

    @Override
    public CompletionStage<? extends HttpResponse> handle(HttpRequest request) {
        return router.handle(request);
    }

    private static HttpResponse answer(HttpRequest request, ProblemList list) {
        Optional<String> limit = request.query().first("limit");
        if (limit.isPresent() && !limit.get().matches("[0-9]{1,9}")) {
            return HttpResponse.message(400, "limit '" + limit.get() + "': expected a number, such as 20");
        }
        Sight sight = Sight.of(request);
        Optional<String> subject = request.query().first("subject");
        List<Problem> visible = list.problems().stream()
                .filter(problem -> problem.path().isEmpty() || sight.sees(problem.path()))
                .toList();
        Map<String, List<Problem>> effects = new HashMap<>();
        visible.forEach(effect -> list.causesOf(effect)
                .forEach(cause -> effects.computeIfAbsent(cause.id(), any -> new ArrayList<>())
                        .add(effect)));
        List<Problem> seen = visible.stream()
                .filter(problem -> subject.map(problem.subject()::equals).orElse(true))
                .toList();
        List<ProblemReport.Item> shown = seen.stream()
                .limit(limit.map(Integer::parseInt).orElse(seen.size()))
                .map(problem -> new Incident(problem, effects.getOrDefault(problem.id(), List.of()))
                        .summary()
                        .shown())
                .map(one -> new ProblemReport.Item(
                        one.id(),
                        one.kind(),
                        one.severity().text(),
                        one.subject(),
                        one.path(),
                        one.cause(),
                        one.since(),
                        one.next(),
                        one.code()))
                .toList();
        return HttpResponse.json(
                200, JsonCodec.PLAIN.bytes(new ProblemReport(shown, seen.size(), list.unchecked(), list.at())));
    }
}
