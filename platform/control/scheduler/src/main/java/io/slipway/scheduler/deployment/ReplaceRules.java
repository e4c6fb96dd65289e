package io.slipway.scheduler.deployment;

import io.slipway.marathonapi.DataUse;
import io.slipway.marathonapi.RunSpec;

/**
 * One step of a rolling restart: how many new instances to start and how many old ones to stop now. It is computed from
 * the current instances at each change, so it continues unchanged after a failover.
 *
 * <p>With n instances configured, at least {@code ceil(n * minimumHealthCapacity)} instances serve and at most
 * {@code floor(n * (1 + maximumOverCapacity))} exist. If both numbers are equal and all instances serve, the restart
 * could not proceed. In that case one more instance may exist; for an app with persistent volumes one fewer may serve.
 * An old instance that does not serve is stopped before one that does, but only once a new instance serves in its
 * place, or when its resources are needed.
 *
 * <p>For an app with persistent volumes, surplus instances are stopped first, and no others until those have ended:
 * each may hold a copy of data that only one other instance has.
 *
 * @param start how many new instances to start
 * @param stop how many old instances to stop, those that do not serve first
 * @see <a href="https://mesosphere.github.io/marathon/docs/deployments.html">Marathon: rolling restarts</a>
 */
public record ReplaceRules(int start, int stop) {
    /**
     * The current instances of an app.
     *
     * @param oldServing old instances that serve
     * @param oldOther old instances that should run but do not serve
     * @param freshServing new instances that serve
     * @param freshOther new instances that do not serve yet
     * @param leaving old and new instances that are being killed and may still run
     */
    public record Count(int oldServing, int oldOther, int freshServing, int freshOther, int leaving) {
        int old() {
            return oldServing + oldOther;
        }

        int fresh() {
            return freshServing + freshOther;
        }

        int serving() {
            return oldServing + freshServing;
        }

        int all() {
            return old() + fresh() + leaving;
        }
    }

    /** Returns the next step for {@code app}. */
    public static ReplaceRules of(RunSpec app, Count count) {
        return of(app, count, app.isResident());
    }

    /** @param inPlace whether each instance has volumes of its own, so that it is restarted rather than replaced */
    public static ReplaceRules of(RunSpec app, Count count, boolean inPlace) {
        int wanted = app.instances();
        int minServing = minServing(app);
        int maxInstances = maxInstances(app);
        if (!app.isResident() && (inPlace || needsOwnPlace(app))) {
            maxInstances = wanted;
            minServing = Math.min(minServing, Math.max(0, wanted - 1));
        }
        if (minServing == maxInstances && maxInstances <= count.serving()) {
            if (app.isResident() || app.isSingleInstance()) {
                minServing--;
            } else {
                maxInstances++;
            }
        }
        int start = Math.max(0, Math.min(wanted - count.fresh(), maxInstances - count.all()));
        int spare = count.serving() - minServing;
        int surplus = count.old() + count.freshServing() - wanted;
        int stop = Math.max(0, Math.max(spare, surplus));
        if (inPlace && (surplus > 0 || count.leaving() > 0)) {
            stop = Math.max(0, surplus);
        }
        // Instances that are ending still use resources. If nothing else can proceed, idle old instances are stopped.
        boolean stuck = stop == 0 && start == 0 && count.leaving() == 0 && count.fresh() < wanted;
        if (stuck && count.oldOther() > 0) {
            stop = Math.min(count.oldOther(), wanted - count.fresh());
        }
        return new ReplaceRules(start, Math.min(stop, count.old()));
    }

    /** How many instances must keep serving during a restart. */
    public static int minServing(RunSpec app) {
        return (int) Math.ceil(app.instances() * app.upgradeStrategy().minimumHealthCapacity() - 1e-9);
    }

    /** Whether a further instance may start while all serve. */
    public static boolean allowsExtra(RunSpec app) {
        return of(app, new Count(app.instances(), 0, 0, 0, 0)).start > 0;
    }

    /** How many instances may exist during a restart. */
    public static int maxInstances(RunSpec app) {
        return (int) Math.floor(app.instances() * (1 + app.upgradeStrategy().maximumOverCapacity()) + 1e-9);
    }

    /** Whether a new instance has to go to the data of an old one, and cannot run beside that. */
    private static boolean needsOwnPlace(RunSpec app) {
        DataUse use = DataUse.of(app);
        return use.writesAlone()
                || (use.bindsToNodes()
                        && app.portRequests().stream()
                                .anyMatch(port -> port.hostPort() != null && port.hostPort() > 0));
    }
}
