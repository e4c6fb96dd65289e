package io.slipway.scheduler.snapshot;

import io.slipway.marathonapi.RunSpec;
import io.slipway.scheduler.instance.Condition;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.Run;
import java.util.Locale;

/** The state of an instance in one word, worst first. */
public enum InstanceState {
    UNREACHABLE,
    UNHEALTHY,
    WAITING,
    STARTING,
    STOPPING,
    PAUSED,
    ENDED,
    READY;

    /** That of an instance of this app or pod. */
    public static InstanceState of(RunSpec spec, Instance instance) {
        Run run = instance.run();
        if (instance.hasEnded()) {
            return ENDED;
        }
        if (instance.condition().isUnreachable()) {
            return UNREACHABLE;
        }
        if (!instance.goal().stays() || instance.isToBeKilled() || instance.condition() == Condition.KILLING) {
            return STOPPING;
        }
        if (run == null || instance.condition().isTerminal()) {
            return WAITING;
        }
        if (instance.condition() != Condition.RUNNING) {
            return STARTING;
        }
        if (instance.isPaused()) {
            return PAUSED;
        }
        if (Boolean.FALSE.equals(run.healthy())) {
            return UNHEALTHY;
        }
        boolean checked = !spec.hasHealthChecks() || run.healthy() != null;
        return checked && run.checks().isReady() ? READY : STARTING;
    }

    /** The word that the web UI and the command line show. */
    public String word(RunSpec spec) {
        return this != READY ? name().toLowerCase(Locale.ROOT) : spec.hasHealthChecks() ? "healthy" : "running";
    }
}
