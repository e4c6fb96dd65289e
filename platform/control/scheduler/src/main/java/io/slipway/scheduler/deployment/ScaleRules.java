package io.slipway.scheduler.deployment;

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
}
