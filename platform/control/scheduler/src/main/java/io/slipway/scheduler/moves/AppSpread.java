package io.slipway.scheduler.moves;

import java.util.Map;

/**
 * An app or pod whose instances could be spread better, or depend on one node or zone.
 *
 * @param nodes the number of its instances by host
 * @param onlyIn the node or zone with all of them, such as {@code zone a}; empty if there is none
 * @param detail the next move, or why there is none
 */
public record AppSpread(String id, Map<String, Integer> nodes, String onlyIn, State state, String detail) {
    /** What can be done about it. */
    public enum State {
        /** Rebalancing would move an instance. */
        UNEVEN,
        /** Rebalancing is under way. */
        MOVING,
        /** A better node has room, but something must change first. */
        BLOCKED,
        /** No better node can take an instance. */
        FIXED
    }

    AppSpread in(State other, String why) {
        return new AppSpread(id, nodes, onlyIn, other, why);
    }
}
