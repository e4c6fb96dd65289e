package io.slipway.scheduler.deployment;

import io.slipway.marathonapi.RunSpec;
import io.slipway.scheduler.instance.Instance;
import java.util.List;

/**
 * How many instances to start or stop to reach the configured number.
 *
 * @param start how many to start
 * @param stop how many to stop
 */
public record ScaleRules(int start, int stop) {
    /**
     * @param wanted the configured number of instances
     * @param present the current instances that count, including waiting ones
     */
    public static ScaleRules of(int wanted, int present) {
        return new ScaleRules(Math.max(0, wanted - present), Math.max(0, present - wanted));
    }

    /** How many instances an app should have. One on every node has an instance, waiting or not, for each node. */
    public static int wanted(RunSpec app, List<Instance> present) {
        return app.isOnEveryNode()
                ? (int) present.stream().filter(Instance::counts).count()
                : app.instances();
    }
}
