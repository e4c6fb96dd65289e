package io.slipway.problems;

import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.PodDefinition;
import io.slipway.mesosapi.HealthReport;
import io.slipway.runtime.health.Problem;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.VolumeLocation;
import io.slipway.scheduler.snapshot.InstanceState;
import io.slipway.scheduler.snapshot.SchedulerSnapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds failing apps and pods. Each has one problem, whose cause follows it from crashing to waiting to starting.
 *
 * @param changing those that a deployment changes
 * @param backingOff whether the next launch of one is delayed after a failure
 * @param waitReason why instances of one are not launched
 * @param open whether a problem is listed already
 * @param leadingSince no instance could start while the masters were stopped
 */
record AppProblems(
        Set<PathId> changing,
        Predicate<PathId> backingOff,
        Function<PathId, String> waitReason,
        Predicate<Problem> open,
        Instant leadingSince,
        Instant now) {
    static final String SOURCE = "apps";

    private static final Duration WAITING = Duration.ofSeconds(20);
    private static final Duration UNHEALTHY = Duration.ofSeconds(10);
    /** Longer than a restart, and than a new leader needs to learn the results of health checks. */
    private static final Duration NOT_READY = Duration.ofSeconds(30);

    private static final Duration STARTING = Duration.ofMinutes(10);
    private static final Duration STABLE = Duration.ofSeconds(10);

    static AppProblems of(SchedulerSnapshot snapshot, Predicate<Problem> open, Instant leadingSince, Instant now) {
        return new AppProblems(
                snapshot.deploymentsByApp().keySet(),
                id -> snapshot.delays().getOrDefault(id, Instant.MIN).isAfter(now),
                id -> snapshot.queued(id)
                        .flatMap(item -> item.reasonsInWords().stream().findFirst())
                        .orElse("no node has offered room"),
                open,
                leadingSince,
                now);
    }

    /** One problem for each app or pod that a restore left running without a definition. */
    static Stream<Finding> orphans(SchedulerSnapshot snapshot) {
        return snapshot.instances().entrySet().stream()
                .filter(app -> snapshot.root().runSpec(app.getKey()).isEmpty()
                        && app.getValue().stream()
                                .anyMatch(one -> one.isOrphan() && one.goal().stays()))
                .map(app -> app.getKey().toString())
                .map(id -> Problem.warning(
                                "app-undefined",
                                id,
                                "the restored backup lacks it, so its tasks run without a definition and are not"
                                        + " replaced; deploy it again, or stop them with 'slipway app remove " + id
                                        + "'",
                                "slipway deploy -f FILE")
                        .withPath(id))
                .map(problem -> after(Duration.ZERO, problem));
    }

    /** One problem for each volume that was lost with its node, until a person restores or removes it. */
    static Stream<Finding> lostVolumes(SchedulerSnapshot snapshot) {
        return snapshot.volumes().stream()
                .filter(VolumeLocation::lost)
                .map(volume -> after(
                        Duration.ZERO,
                        Problem.warning(
                                        "volume-lost",
                                        volume.title(),
                                        volume.loss(),
                                        "slipway volume list " + volume.app())
                                .criticalIf(true)
                                .withPath(volume.app().toString())));
    }

    Optional<Finding> find(AppState app) {
        return app.expected() <= 0
                ? Optional.empty()
                : crashing(app)
                        .or(() -> waiting(app))
                        .or(() -> broken(app))
                        .or(() -> notReady(app))
                        .or(() -> recovering(app));
    }

    private Optional<Finding> crashing(AppState app) {
        boolean delayed = app.count(InstanceState.WAITING) > 0
                && backingOff.test(app.spec().id());
        return CrashLoop.of(app.failures(), app.wanted(), delayed, now).map(loop -> {
            boolean serves = app.in(InstanceState.READY).stream().anyMatch(one -> loop.spares(one.since(), now));
            return after(
                    Duration.ZERO,
                    problem(app, loop.describe(), "log").criticalIf(!serves).withSince(loop.since()));
        });
    }

    private Optional<Finding> waiting(AppState app) {
        return app.since(InstanceState.WAITING, now.minus(WAITING)).map(since -> {
            String why = app.count(InstanceState.WAITING) + " cannot start: "
                    + waitReason.apply(app.spec().id());
            return after(
                    now.isBefore(leadingSince.plus(WAITING)) ? WAITING : Duration.ZERO,
                    problem(app, why, "show").withSince(since));
        });
    }

    /** An unreachable instance that was replaced is only a problem of its node. */
    private static Optional<Finding> broken(AppState app) {
        return Stream.concat(
                        app.in(InstanceState.UNHEALTHY).stream().map(AppProblems::failedCheck),
                        app.in(InstanceState.UNREACHABLE).stream()
                                .filter(one -> app.count(InstanceState.READY) < app.expected())
                                .map(one -> "node " + one.placed().hostname() + " is unreachable"))
                .findFirst()
                .map(why -> after(UNHEALTHY, problem(app, why, "show")));
    }

    private static String failedCheck(Instance instance) {
        HealthReport health = instance.placed().health();
        return "the health check fails on " + instance.placed().hostname()
                + (health == null || health.lastFailureCause() == null ? "" : ": " + health.lastFailureCause());
    }

    private Optional<Finding> notReady(AppState app) {
        if (app.since(InstanceState.STARTING, now.minus(STARTING)).isPresent()) {
            return Optional.of(after(
                    NOT_READY,
                    problem(
                            app,
                            "an instance is not ready " + STARTING.toMinutes() + " minutes after its start",
                            "show")));
        }
        return app.count(InstanceState.READY) == 0
                        && !changing.contains(app.spec().id())
                ? Optional.of(after(NOT_READY, problem(app, "it is down" + lastFailure(app), "show")))
                : Optional.empty();
    }

    /** A listed problem lasts until all instances are ready, and have run for a while. */
    private Optional<Finding> recovering(AppState app) {
        Instant limit = now.minus(STABLE);
        long stable = app.in(InstanceState.READY).stream()
                .filter(one -> one.since().isBefore(limit))
                .count();
        return stable >= app.expected() && app.count(InstanceState.WAITING) + app.count(InstanceState.STARTING) == 0
                ? Optional.empty()
                : Optional.of(problem(app, "it has not recovered yet" + lastFailure(app), "show"))
                        .filter(open)
                        .map(problem -> after(Duration.ZERO, problem));
    }

    private String lastFailure(AppState app) {
        return app.failures().stream()
                .findFirst()
                .filter(last -> last.timestamp().isAfter(now.minus(STARTING)))
                .map(last -> "; the last task ended: " + last.message())
                .orElse("");
    }

    /** @param podVerb the command for a pod; that for an app shows both its state and its last errors */
    private static Problem problem(AppState app, String why, String podVerb) {
        String id = app.spec().id().toString();
        int ready = app.count(InstanceState.READY);
        String command = app.spec() instanceof PodDefinition ? "pod " + podVerb : "app status";
        return Problem.warning(
                        "app-failing",
                        id,
                        ready + " of " + app.wanted() + " ready; " + why,
                        "slipway " + command + " " + id)
                .criticalIf(ready == 0)
                .withPath(id);
    }

    private static Finding after(Duration delay, Problem problem) {
        return new Finding(problem, SOURCE, delay);
    }
}
