package io.slipway.scheduler.analysis;

import io.slipway.endpoints.Answers;
import io.slipway.endpoints.Counts;
import io.slipway.endpoints.Proxies;
import io.slipway.endpoints.RouteAnswers;
import io.slipway.marathonapi.PathId;
import io.slipway.scheduler.release.Stage.Verdict;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares what the routes of a release's apps answer after its rollout with what they answered before. Kept in memory:
 * a new leader knows no earlier answers. On the loop.
 */
final class AnswerCheck {
    private static final Duration BEFORE = Duration.ofMinutes(1);
    private static final Duration RECENT = Duration.ofSeconds(10);

    /** The next reports still have answers of the old version. */
    private static final Duration REPORTS = Duration.ofSeconds(2);

    /** A new version may fail its first requests. It is also the time for which an idle route is watched. */
    private static final Duration LEAST = Duration.ofSeconds(10);

    /** How long the reports about a new route are awaited beyond that. It has no past that shows its clients. */
    private static final Duration FIRST = Duration.ofSeconds(1);

    private static final Duration MOST = Duration.ofSeconds(30);

    /** Edge gives up on a request after 50 s by default. */
    private static final Duration MOST_WITHOUT_ANSWER = Duration.ofSeconds(65);

    /** By how much the part of failed requests has to rise. */
    private static final double MARGIN = 0.1;

    /** So many failures are too many, whatever came before. */
    private static final double NEARLY_ALL = 0.9;

    private static final String IF_INTENDED = ". If that is intended, add the label SLIPWAY_ROUTE_CHECK=false";

    private final RouteAnswers routes;
    private final List<PathId> apps;
    private final Predicate<PathId> isNew;
    private final Map<Route, Answers> before;
    private final Map<Route, Answers> justBefore;
    private final Map<PathId, Trial> trials = new HashMap<>();
    private Map<Route, Answers> watched = Map.of();
    private @Nullable Instant since;
    private Comparison result = new Comparison(Verdict.PENDING, "");

    private record Route(PathId app, String name) {}

    /** The first requests to the new tasks of an app. */
    private static final class Trial {
        private final Instant since;
        private final Window window;
        private Comparison result = new Comparison(Verdict.PENDING, "");

        Trial(Instant since) {
            this.since = since;
            this.window = new Window(since);
        }
    }

    /** @param isNew whether an app had no earlier version to compare with */
    AnswerCheck(RouteAnswers routes, List<PathId> apps, Predicate<PathId> isNew) {
        this.isNew = isNew;
        this.routes = routes;
        this.apps = apps;
        this.before = within(BEFORE);
        this.justBefore = within(RECENT);
    }

    private Map<Route, Answers> within(Duration time) {
        Map<Route, Answers> all = new LinkedHashMap<>();
        apps.forEach(app ->
                routes.within(app.toString(), time).forEach((name, answers) -> all.put(new Route(app, name), answers)));
        return all;
    }

    /**
     * Returns good or bad once that is decided, and pending until then. Only for a rollout that is complete.
     *
     * @param opened whether edge has just begun to route a host to a new app
     */
    Comparison look(Instant now, boolean opened) {
        if (since == null) {
            since = now.plus(REPORTS);
            watched = within(BEFORE);
            watched.entrySet().removeIf(route -> route.getValue().total() < 3 && !isWaiting(route.getKey()));
        }
        if (result.verdict() == Verdict.PENDING) {
            Duration elapsed = Duration.between(since, now);
            Map<Route, Answers> after = within(elapsed);
            Map<Route, Answers> recent = within(RECENT);
            // A route has another name when its first host changes.
            after.forEach((route, answers) -> {
                if (answers.total() >= 3 || isWaiting(route)) {
                    watched.putIfAbsent(route, answers);
                }
            });
            within(BEFORE).forEach((route, answers) -> {
                if (isNew.test(route.app()) && answers.failed() > 0) {
                    watched.putIfAbsent(route, answers);
                }
            });
            boolean early = opened && elapsed.compareTo(FIRST) < 0;
            List<Comparison> all = watched.keySet().stream()
                    .map(route -> compare(
                            route,
                            after.getOrDefault(route, Answers.NONE),
                            recent.getOrDefault(route, Answers.NONE),
                            elapsed))
                    .toList();
            result = Stream.of(Verdict.BAD, Verdict.PENDING)
                    .flatMap(verdict -> all.stream().filter(one -> one.verdict() == verdict))
                    .findFirst()
                    .orElse(new Comparison(early ? Verdict.PENDING : Verdict.GOOD, ""));
        }
        return result;
    }

    /**
     * Judges the new tasks of an app while old ones still serve. It counts by task, because a route would also have the
     * errors of an old version that a migration has broken. An app without clients is good at once.
     */
    Comparison lookAtNew(PathId app, List<String> tasks, Proxies proxies, Instant now) {
        Route all = new Route(app, "its new instances");
        if (earlier(before, all).total() < 3) {
            return new Comparison(Verdict.GOOD, "");
        }
        Trial trial =
                tasks.isEmpty() ? trials.get(app) : trials.computeIfAbsent(app, any -> new Trial(now.plus(REPORTS)));
        if (trial != null && trial.result.verdict() == Verdict.PENDING && !now.isBefore(trial.since)) {
            trial.window.add(proxies, tasks, List.of(), now);
            Counts counts = trial.window.fresh();
            Answers got = new Answers(Math.max(0, counts.requests() - counts.errors()), 0, counts.errors());
            trial.result = compare(all, got, got, Duration.between(trial.since, now));
        }
        return trial == null ? new Comparison(Verdict.PENDING, "") : trial.result;
    }

    private static boolean nearlyAllFail(Answers answers) {
        // As for the problem of a route, a scanner's 404s neither hide failures nor turn a few into an outage.
        return answers.failed() > 0
                && answers.failed() >= NEARLY_ALL * (answers.failed() + answers.good())
                && answers.rejected() <= RouteAnswers.REJECTED_PER_FAILURE * answers.failed();
    }

    private boolean isWaiting(Route route) {
        return routes.hasWaited(route.app().toString(), route.name(), RECENT);
    }

    /** A route with a new name is compared with all that its app had. */
    private static Answers earlier(Map<Route, Answers> all, Route route) {
        return all.getOrDefault(
                route,
                all.entrySet().stream()
                        .filter(one -> one.getKey().app().equals(route.app()))
                        .map(Map.Entry::getValue)
                        .reduce(Answers.NONE, Answers::plus));
    }

    private Comparison compare(Route route, Answers after, Answers recent, Duration elapsed) {
        Answers old = earlier(before, route);
        double limit = isNew.test(route.app())
                ? 1
                : MARGIN
                        + Math.max(old.failureRate(), earlier(justBefore, route).failureRate());
        boolean settled = elapsed.compareTo(LEAST) >= 0;
        boolean over = elapsed.compareTo(MOST) >= 0;
        if (settled
                && after.failed() >= RouteAnswers.FEW
                && Comparison.leastRate(new Counts(after.total(), after.failed(), 0)) > limit
                && recent.failureRate() > limit) {
            return worse(route, after.failed() + " of " + after.total() + " requests have failed", old.failed(), old);
        }
        if (settled && after.failed() >= RouteAnswers.FEW && nearlyAllFail(after) && nearlyAllFail(recent)) {
            return new Comparison(
                    Verdict.BAD,
                    route.app() + " fails nearly all requests at " + route.name() + ": " + after.failed() + " of "
                            + after.total() + " have failed" + IF_INTENDED);
        }
        // The 404s of a scanner only count where the good answers of everybody else have stopped.
        long usual =
                Math.max(old.good(), watched.getOrDefault(route, Answers.NONE).good());
        boolean missed = usual >= RouteAnswers.FEW
                && (over || usual * elapsed.toSeconds() >= RouteAnswers.FEW * BEFORE.toSeconds());
        if (settled && missed && after.good() == 0 && after.rejected() >= RouteAnswers.FEW) {
            return worse(
                    route,
                    after.rejected() + " of " + after.total()
                            + " requests have got a status such as 404, and none has succeeded",
                    old.rejected(),
                    old);
        }
        boolean fine = (after.good() >= RouteAnswers.FEW || settled)
                && after.good() > 0
                && after.failureRate() <= limit
                && !nearlyAllFail(after);
        boolean idle = settled && after.total() == 0 && !isWaiting(route);
        boolean hangs = after.good() == 0 && isWaiting(route) && elapsed.compareTo(MOST_WITHOUT_ANSWER) < 0;
        return new Comparison(fine || idle || (over && !hangs) ? Verdict.GOOD : Verdict.PENDING, "");
    }

    private static Comparison worse(Route route, String now, long then, Answers old) {
        return new Comparison(
                Verdict.BAD,
                route.app() + " answers worse than before at " + route.name() + ": " + now + "; in the minute before, "
                        + then + " of " + old.total()
                        + " did" + IF_INTENDED);
    }
}
