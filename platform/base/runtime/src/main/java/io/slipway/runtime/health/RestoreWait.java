package io.slipway.runtime.health;

import java.util.List;

/** The health of a component that a restore holds. All such components report one problem. */
public final class RestoreWait {
    /** The kind of that problem. */
    public static final String KIND = "restore-waiting";

    private RestoreWait() {}

    /** Reports that this unit waits for the agents. */
    public static UnitHealth of(UnitHealth.Unit unit) {
        return unit.reporting(
                List.of(Problem.critical(
                        KIND,
                        "cluster",
                        "was restored from a backup, and waits for the agents to report their tasks",
                        "slipway node list")),
                "");
    }
}
