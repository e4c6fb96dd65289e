package io.slipway.cli.spark;

import io.slipway.cli.terminal.State;
import io.slipway.client.Spark;
import java.util.Set;

/** The state of a driver, as the service names it. */
record DriverState(String name) {
    private static final Set<String> ENDED = Set.of("finished", "failed", "killed");

    static DriverState of(Spark.Driver driver) {
        return new DriverState(driver.state());
    }

    boolean ended() {
        return ENDED.contains(name);
    }

    /** Whether its process has not started yet. */
    boolean waiting() {
        return name.equals("submitted") || name.equals("starting");
    }

    boolean failed() {
        return name.equals("failed");
    }

    State cell() {
        return switch (name) {
            case "running", "finished" -> State.of(true, name);
            case "failed" -> State.of(false, name);
            default -> State.pending(name);
        };
    }
}
