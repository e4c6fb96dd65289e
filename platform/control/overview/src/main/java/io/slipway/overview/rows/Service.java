package io.slipway.overview.rows;

import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.RunSpec;
import io.slipway.resources.Resources;
import io.slipway.scheduler.instance.Failure;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.snapshot.InstanceState;
import io.slipway.scheduler.snapshot.SchedulerSnapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An app or pod with what its instances do.
 *
 * @param wanted the number of instances that it should have
 * @param ready the number of instances that serve
 * @param broken the number of instances that are unhealthy or unreachable
 */
record Service(RunSpec spec, ServiceStatus status, int wanted, int ready, int waiting, int broken) {
    /** Older failures do not count. */
    private static final Duration RECENT = Duration.ofMinutes(2);
    /** It has recovered when all its instances have been ready for this time. */
    private static final Duration STABLE = Duration.ofSeconds(10);

    /** @param change what is under way: {@code RELEASING}, {@code DEPLOYING}, or null */
    static Service of(SchedulerSnapshot snapshot, RunSpec spec, @Nullable ServiceStatus change, Instant now) {
        int ready = 0;
        int stable = 0;
        int waiting = 0;
        int broken = 0;
        Instant stableSince = now.minus(STABLE);
        for (Instance instance : snapshot.instances().getOrDefault(spec.id(), List.of())) {
            InstanceState state = InstanceState.of(spec, instance);
            if (state == InstanceState.READY) {
                ready++;
                stable += instance.since().isBefore(stableSince) ? 1 : 0;
            }
            waiting += state == InstanceState.WAITING ? 1 : 0;
            broken += state == InstanceState.UNHEALTHY || state == InstanceState.UNREACHABLE ? 1 : 0;
        }
        int wanted = snapshot.wanted(spec);
        boolean missing = ready < wanted;
        ServiceStatus status;
        if (missing && ready == 0 && broken > 0) {
            status = ServiceStatus.UNAVAILABLE;
        } else if (isDelayed(snapshot, spec, waiting, now)
                || (spec.instances() > 0
                        && recentFailures(snapshot, spec, now) >= failuresToFail(stable >= wanted, change))) {
            status = ServiceStatus.FAILING;
        } else if (waiting > 0) {
            status = ServiceStatus.WAITING;
        } else if (missing && broken > 0) {
            status = ServiceStatus.DEGRADED;
        } else if (change != null) {
            status = change;
        } else if (missing) {
            status = ServiceStatus.STARTING;
        } else if (wanted == 0 && snapshot.ended(spec) > 0) {
            status = ServiceStatus.ENDED;
        } else {
            status = spec.instances() == 0 ? ServiceStatus.STOPPED : ServiceStatus.RUNNING;
        }
        // In a crash loop, a task that has just started is about to end too.
        return new Service(
                spec,
                status,
                wanted,
                status == ServiceStatus.FAILING && !spec.hasHealthChecks() ? stable : ready,
                waiting,
                broken);
    }

    private static boolean isDelayed(SchedulerSnapshot snapshot, RunSpec spec, int waiting, Instant now) {
        return waiting > 0
                && snapshot.delays().getOrDefault(spec.id(), Instant.MIN).isAfter(now);
    }

    /** During a change the old instances can be stable while the new ones fail. */
    private static int failuresToFail(boolean stable, @Nullable ServiceStatus change) {
        return !stable ? 1 : change != null ? 2 : Integer.MAX_VALUE;
    }

    private static int recentFailures(SchedulerSnapshot snapshot, RunSpec spec, Instant now) {
        int recent = 0;
        for (Failure failure : snapshot.failures().getOrDefault(spec.id(), List.of())) {
            recent += failure.countsAgainst(spec) && failure.timestamp().isAfter(now.minus(RECENT)) ? 1 : 0;
        }
        return recent;
    }

    /** What one instance needs. An app's {@code resources()} would take most of the time of a long list. */
    Needs needs() {
        if (spec instanceof AppDefinition app && app.executorResources() == null && !app.isResident()) {
            return new Needs(app.cpus(), app.mem(), app.disk());
        }
        Resources all = spec.resources();
        return new Needs(all.amount(Resources.CPUS), all.amount(Resources.MEM), all.amount(Resources.DISK));
    }

    record Needs(double cpus, double mem, double disk) {}
}
