package io.slipway.topology.network.plan;

import java.util.List;

/**
 * Lets others connect to the tasks at and below a path. It names both sides by id, so it ends with either team.
 *
 * @param owner 0 for a path outside teams, which only machines outside cannot reach
 * @param with a top-level name, {@link #ALL} or {@link #OUTSIDE}
 * @param guest the id for that name; 0 for the other two
 * @param ports names or numbers; empty for all
 * @param byLabel whether it follows the {@link #LABEL} of a definition
 */
public record Share(String path, int owner, String with, int guest, List<String> ports, boolean byLabel) {
    /** The label of an app or pod with the names that it is shared with. */
    public static final String LABEL = "SLIPWAY_SHARE";
    /** Stands for all tasks of the cluster. */
    public static final String ALL = "ALL";
    /** Stands for everybody who reaches the node. */
    public static final String OUTSIDE = "OUTSIDE";

    /** Returns what identifies it. */
    public String key() {
        return path + " " + with + (byLabel ? " label" : "");
    }

    boolean admits(int sender, Tenant.Port port) {
        return (with.equals(OUTSIDE) || (with.equals(ALL) ? sender != Party.OUTSIDE : sender == guest))
                && (ports.isEmpty() || ports.stream().anyMatch(port::isCalled));
    }
}
