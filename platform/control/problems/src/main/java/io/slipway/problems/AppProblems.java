package io.slipway.problems;

import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.PodDefinition;
import io.slipway.marathonapi.catalogue.Labels;
import io.slipway.mesosapi.HealthReport;
import io.slipway.runtime.codes.FixedWording;
import io.slipway.runtime.codes.ProblemCode;
import io.slipway.runtime.health.Problem;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.PodTask;
import io.slipway.scheduler.snapshot.InstanceState;
import io.slipway.scheduler.snapshot.SchedulerSnapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds failing apps and pods. Each has one problem, whose cause follows it from crashing to waiting to starting.
 *
 * @param changing those that a deployment changes
 * @param exists whether there is an app or pod with this id, which begins with a slash
 * @param backingOff whether the next launch of one is delayed after a failure
 * @param waitReason why instances of one are not launched
 * @param open whether a problem is listed already
 * @param leadingSince no instance could start while the masters were stopped
 */
record AppProblems(
        Set<PathId> changing,
        Predicate<String> exists,
        Predicate<PathId> backingOff,
        Function<PathId, String> waitReason,
        Predicate<Problem> open,
        Instant leadingSince,
        Instant now) {
    static final String SOURCE = "apps";
    static final String FAILING = "app-failing";

    private static final Duration WAITING = Duration.ofSeconds(20);
    private static final Duration UNHEALTHY = Duration.ofSeconds(10);
    /** Longer than a restart, and than a new leader needs to learn the results of health checks. */
    private static final Duration NOT_READY = Duration.ofSeconds(30);

    private static final Duration STARTING = Duration.ofMinutes(10);
    private static final Duration STABLE = Duration.ofSeconds(10);
    private static final Duration UPDATING = Duration.ofSeconds(40);
    private static final Duration OUTAGE = Duration.ofSeconds(4);

    /** For so long an app may lack instances because of a drain, or because it has agreed to be interrupted. */
    private static final Duration EXCUSED = Duration.ofMinutes(15);

    static AppProblems of(SchedulerSnapshot snapshot, Predicate<Problem> open, Instant leadingSince, Instant now) {
        return new AppProblems(
                snapshot.deploymentsByApp().keySet(),
                id -> id.matches("(/[a-z0-9]([a-z0-9.-]*[a-z0-9])?)+")
                        && snapshot.root().runSpec(PathId.absolute(id)).isPresent(),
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

    Optional<Finding> find(AppState app, Circumstances around) {
        if (app.expected() <= 0) {
            return Optional.empty();
        }
        boolean down = app.count(InstanceState.READY) == 0;
        boolean firstStart = down && changing.contains(app.spec().id()) && !around.updating();
        String outage = firstStart ? "" : around.outage();
        Optional<Finding> crashing = lacksDependency(app).or(() -> crashing(app));
        if (crashing.isPresent()) {
            return crashing.map(found -> withOutage(found, outage));
        }
        Optional<Finding> broken = broken(app);
        boolean excusable = broken.isEmpty() && (down || outage.isEmpty());
        return waiting(app)
                .or(() -> unloaded(app))
                .or(() -> broken)
                .or(() -> notReady(app, around))
                .map(found -> withOutage(found, outage))
                .or(() -> outage.isEmpty()
                        ? recovering(app)
                        : Optional.of(after(
                                OUTAGE,
                                problem(app, ProblemCode.ROUTE_DOWN, (down ? "" : "still, ") + outage, "show")
                                        .criticalIf(true))))
                .map(found -> excusable ? excused(found, app, around) : found)
                .map(found -> down && around.reached() && app.count(InstanceState.UNREACHABLE) > 0
                        ? warning(found, "edge can still connect to it")
                        : found)
                .map(found -> found.on(around.nodes()));
    }

    private static Finding withOutage(Finding found, String outage) {
        Problem problem = found.problem();
        return outage.isEmpty()
                ? found
                : found.with(problem.withCause(problem.cause() + "; " + outage).criticalIf(true))
                        .after(found.delay().isZero() ? Duration.ZERO : OUTAGE);
    }

    /** Planned work and lending give a warning: soon if users notice it, otherwise much later. */
    private static Finding excused(Finding found, AppState app, Circumstances around) {
        if (app.spec().scheduling().revocable()) {
            return warning(found, "it runs on lent resources")
                    .after(around.outage().isEmpty() ? EXCUSED : found.delay());
        }
        return around.drainedNode().isEmpty()
                ? found
                : warning(found, "this follows from the drain of " + around.drainedNode())
                        .after(app.count(InstanceState.READY) > 0 ? EXCUSED : found.delay());
    }

    private static Finding warning(Finding found, String remark) {
        Problem problem = found.problem();
        return found.with(problem.withCause(problem.cause() + "; " + remark).criticalIf(false));
    }

    /** Its tasks wait for the other app, and end when they give up. Only their logs would say why. */
    private Optional<Finding> lacksDependency(AppState app) {
        if (!app.lacksInstances()) {
            return Optional.empty();
        }
        return Stream.of(Labels.named("SLIPWAY_NEEDS_APPS")
                        .in(app.spec().labels())
                        .split(","))
                .map(String::strip)
                .filter(id -> !id.isEmpty())
                .map(id -> id.startsWith("/") ? id : "/" + id)
                .filter(exists.negate())
                .findFirst()
                .map(id -> after(
                        UNHEALTHY,
                        problem(
                                app,
                                ProblemCode.DEPENDENCY_MISSING,
                                "it waits for " + id
                                        + ", which does not exist; install that, or name another app in its options",
                                "show")));
    }

    private Optional<Finding> crashing(AppState app) {
        boolean delayed = app.count(InstanceState.WAITING) > 0
                && backingOff.test(app.spec().id());
        return CrashLoop.of(app.failures(), app.wanted(), delayed, now).map(loop -> {
            boolean serves = app.in(InstanceState.READY).stream().anyMatch(one -> loop.spares(one, now));
            return after(
                            Duration.ZERO,
                            problem(app, ProblemCode.CRASH_LOOP, loop.describe(), "log")
                                    .criticalIf(!serves)
                                    .withSince(loop.since()))
                    .on(loop.onlyNode().stream().toList());
        });
    }

    private Optional<Finding> waiting(AppState app) {
        return app.since(InstanceState.WAITING, now.minus(WAITING)).map(since -> {
            String why = app.count(InstanceState.WAITING) + " cannot start: "
                    + waitReason.apply(app.spec().id());
            return after(
                    now.isBefore(leadingSince.plus(WAITING)) ? WAITING : Duration.ZERO,
                    problem(app, ProblemCode.CANNOT_START, why, "show").withSince(since));
        });
    }

    /** Its agent holds a task back until a restored dump is loaded. */
    private static Optional<Finding> unloaded(AppState app) {
        return app.in(InstanceState.STARTING).stream()
                .filter(one -> one.run() != null)
                .flatMap(one -> Stream.concat(
                                one.placed().tasks().stream().map(PodTask::message),
                                Stream.of(one.placed().message()))
                        .filter(any -> one.condition().isLaunching()))
                .filter(FixedWording.DUMP_NOT_LOADED::begins)
                .max(Comparator.comparingInt(String::length)) // that of a failure, rather than of those that wait
                .map(message -> after(UNHEALTHY, problem(app, ProblemCode.DUMP_NOT_LOADED, message, "show")));
    }

    /** An unreachable instance that was replaced is only a problem of its node. */
    private static Optional<Finding> broken(AppState app) {
        return Stream.concat(
                        app.in(InstanceState.UNHEALTHY).stream()
                                .map(one -> after(
                                        UNHEALTHY,
                                        problem(app, ProblemCode.HEALTH_CHECK_FAILS, failedCheck(one), "show"))),
                        app.in(InstanceState.UNREACHABLE).stream()
                                .filter(one -> app.lacksInstances())
                                .map(one -> unreachable(app, one)))
                .findFirst();
    }

    /** The silence of a node has been waited for already; see {@link AppState#without}. */
    private static Finding unreachable(AppState app, Instance instance) {
        return after(
                instance.condition().isUnreachable() ? UNHEALTHY : Duration.ZERO,
                problem(
                        app,
                        ProblemCode.NODE_UNREACHABLE,
                        "node " + instance.placed().hostname() + " is unreachable",
                        "show"));
    }

    private static String failedCheck(Instance instance) {
        HealthReport health = instance.placed().health();
        return "the health check fails on " + instance.placed().hostname()
                + (health == null || health.lastFailureCause() == null ? "" : ": " + health.lastFailureCause());
    }

    private Optional<Finding> notReady(AppState app, Circumstances around) {
        if (app.since(InstanceState.STARTING, now.minus(STARTING)).isPresent()) {
            return Optional.of(after(
                    NOT_READY,
                    problem(
                            app,
                            ProblemCode.NOT_READY,
                            "an instance is not ready " + STARTING.toMinutes() + " minutes after its start",
                            "show")));
        }
        if (app.count(InstanceState.READY) == 0 && around.updating() && !around.reached()) {
            return Optional.of(after(
                    UPDATING,
                    problem(app, ProblemCode.DOWN, "it is down during a deployment" + lastFailure(app), "show")
                            .criticalIf(false)));
        }
        return app.count(InstanceState.READY) == 0
                        && !changing.contains(app.spec().id())
                ? Optional.of(after(NOT_READY, problem(app, ProblemCode.DOWN, "it is down" + lastFailure(app), "show")))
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
                : Optional.of(problem(
                                app, ProblemCode.RECOVERING, "it has not recovered yet" + lastFailure(app), "show"))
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
    private static Problem problem(AppState app, ProblemCode code, String why, String podVerb) {
        String id = app.spec().id().toString();
        int ready = app.count(InstanceState.READY);
        String command = app.spec() instanceof PodDefinition ? "pod " + podVerb : "app status";
        return Problem.warning(
                        FAILING, id, ready + " of " + app.wanted() + " ready; " + why, "slipway " + command + " " + id)
                .criticalIf(ready == 0)
                .with(code)
                .withPath(id);
    }

    private static Finding after(Duration delay, Problem problem) {
        return new Finding(problem, SOURCE, delay);
    }
}
