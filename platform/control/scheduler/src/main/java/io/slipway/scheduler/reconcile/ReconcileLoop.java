package io.slipway.scheduler.reconcile;

import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.runtime.loop.EventLoop;
import io.slipway.runtime.skew.StoredTimes;
import io.slipway.scheduler.deployment.Deployment;
import io.slipway.scheduler.instance.AppCounts;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.launch.LaunchQueue;
import io.slipway.scheduler.state.SchedulerCore;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/**
 * Runs {@link DeploymentReconciler} on changed apps and deployments, in rounds until nothing is left to do, and again
 * when timeouts expire. On the engine's loop.
 */
public final class ReconcileLoop {
    private static final int ROUNDS_MAX = 10_000;
    /** After so many rounds, other work runs on the loop first. */
    private static final int ROUNDS_AT_ONCE = 8;

    /** No agent counts as unreachable before the scheduler has connected to the master. */
    private static final Instant NEVER = Instant.parse("9000-01-01T00:00:00Z");

    private final EventLoop loop;
    private final SchedulerCore core;
    private final LaunchQueue launchQueue;
    private final Rounds reconciler;
    private final BooleanSupplier leading;
    private final Throttle throttle;
    private final Throttle publishing;
    /** When the next timeout of each app expires. */
    private final Map<PathId, Instant> timeouts = new HashMap<>();
    /** The changed apps and deployments that were not processed yet. */
    private final Set<PathId> apps = new TreeSet<>();

    private final Set<String> deployments = new TreeSet<>();
    private int rounds;
    private Instant connectedAt = NEVER;
    private Instant lastRun = Instant.EPOCH;

    /** Performs one round of {@link DeploymentReconciler}, and returns what is left to do. */
    public interface Rounds {
        /** @param connectedAt the time from which agents can count as unreachable */
        DeploymentReconciler.Left round(Set<PathId> apps, Set<String> deployments, Instant connectedAt);
    }

    /**
     * @param reconciler performs one round
     * @param publishing publishes the new state to readers
     */
    public ReconcileLoop(
            EventLoop loop,
            SchedulerCore core,
            LaunchQueue launchQueue,
            Rounds reconciler,
            Throttle publishing,
            BooleanSupplier leading) {
        this.loop = loop;
        this.core = core;
        this.launchQueue = launchQueue;
        this.reconciler = reconciler;
        this.publishing = publishing;
        this.leading = leading;
        this.throttle = new Throttle(loop, this::runAndPublish);
    }

    /** This process became the leader: processes all deployments. */
    public void begin() {
        core.takeTouchedApps();
        core.deployments().forEach(deployment -> deployments.add(deployment.id()));
    }

    /**
     * The connection to the master was established or lost. Agents can count as unreachable only from the last
     * connection on.
     */
    public void connectionChanged(boolean connected) {
        connectedAt = connected ? loop.clock().now() : NEVER;
        lastRun = loop.clock().now();
    }

    /** Calls {@link #run()} soon, once for many calls. */
    public void soon() {
        throttle.soon();
    }

    /** Calls {@link #run()} with {@code first} as changed apps. */
    public void run(Set<PathId> first) {
        apps.addAll(first);
        run();
    }

    /** Performs rounds until nothing is left to do, or until other work must run on the loop. */
    public void run() {
        Instant now = loop.clock().now();
        if (!connectedAt.equals(NEVER) && StoredTimes.isAhead(lastRun, now)) {
            connectedAt = now; // the clock was set back, so the time of unreachable instances counts anew
        }
        lastRun = now;
        Set<PathId> touched = new TreeSet<>();
        Set<String> moved = new TreeSet<>();
        for (int some = 0; leading.getAsBoolean() && collect(touched, moved); some++) {
            if (some == ROUNDS_AT_ONCE) {
                throttle.soon();
                break;
            }
            if (++rounds > ROUNDS_MAX) {
                throw new IllegalStateException(
                        "scheduler: reconciliation does not end for apps " + apps + ", deployments " + deployments);
            }
            round();
        }
        touched.forEach(this::updateTimeout);
        moved.forEach(this::updateTimeout);
        launchQueue.demand(touched);
    }

    /** The last published state may lack these changes, and nothing else may cause a new one for hours. */
    private void runAndPublish() {
        run();
        publishing.soon();
    }

    /** Collects the changed apps and deployments; returns whether there are any. */
    private boolean collect(Set<PathId> touched, Set<String> moved) {
        apps.addAll(core.takeTouchedApps());
        deployments.addAll(core.takeTouchedDeployments());
        touched.addAll(apps);
        moved.addAll(deployments);
        boolean any = !(apps.isEmpty() && deployments.isEmpty());
        rounds = any ? rounds : 0;
        return any;
    }

    private void round() {
        Set<PathId> theseApps = new TreeSet<>(apps);
        Set<String> theseDeployments = new TreeSet<>(deployments);
        apps.clear();
        deployments.clear();
        DeploymentReconciler.Left left = reconciler.round(theseApps, theseDeployments, connectedAt);
        apps.addAll(left.apps());
        deployments.addAll(left.deployments());
    }

    /** Schedules the next timeout of an app, and updates the launch queue. */
    private void updateTimeout(PathId id) {
        AppCounts counts = core.instances().counts(id);
        Optional<RunSpec> app = core.runSpec(id);
        Instant next = NEVER;
        for (Instance instance : counts.unreachable() > 0 ? core.instances(id) : List.<Instance>of()) {
            if (instance.condition().isUnreachable()) {
                Instant deadline = app.flatMap(definition -> Deadlines.of(
                                definition, instance, connectedAt, loop.clock().now()))
                        .orElse(NEVER);
                next = deadline.isBefore(next) ? deadline : next;
            }
        }
        scheduleTimeout(id, next);
        launchQueue.note(id, counts.waiting() > 0);
    }

    /** Processes an app again at {@code next}, unless that is scheduled earlier anyway. */
    private void scheduleTimeout(PathId id, Instant next) {
        Instant present = timeouts.get(id);
        if (next.isBefore(NEVER) && (present == null || next.isBefore(present))) {
            timeouts.put(id, next);
            at(next, () -> {
                timeouts.remove(id, next);
                run(Set.of(id));
            });
        }
    }

    private void updateTimeout(String id) {
        core.deployment(id).flatMap(Deadlines::of).ifPresent(deadline -> at(deadline, () -> expire(id)));
    }

    private void expire(String id) {
        core.deployment(id).map(Deployment::affected).ifPresent(this::run);
    }

    private void at(Instant when, Runnable task) {
        Duration left = Duration.between(loop.clock().now(), when);
        EventLoop.Timer unused = loop.schedule(left.isNegative() ? Duration.ZERO : left, () -> {
            task.run();
            publishing.soon();
        });
    }
}
