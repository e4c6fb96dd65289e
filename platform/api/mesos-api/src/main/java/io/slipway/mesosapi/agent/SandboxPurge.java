package io.slipway.mesosapi.agent;

import java.util.Map;

/**
 * The leader's order to an agent to delete the sandboxes of removed teams.
 *
 * @param agesMs by the name of each team, how long ago it was removed. Younger sandboxes are those of a later team. The
 *     clocks of the two nodes need not agree
 */
public record SandboxPurge(Map<String, Long> agesMs) {
    /** Where it is posted. */
    public static final String PATH = "/sandboxes/purge";

    /** @param left how many of those sandboxes are in use or could not be deleted */
    public record Result(long left) {}
}
