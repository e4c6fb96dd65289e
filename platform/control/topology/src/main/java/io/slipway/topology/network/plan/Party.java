package io.slipway.topology.network.plan;

/**
 * A top-level path with a Unix user, or its previews as {@code shop:previews}.
 * Its packets carry its id, which is never used again.
 *
 * @param team whether it can be closed
 * @param developed whether a developer can start tasks in it
 */
public record Party(String name, int uid, boolean team, boolean developed) {
    /** The id of masters, of agents, and of other programs that are no confined tasks. */
    public static final int NODE = 1;
    /** The id of the containers that operators run outside teams. */
    public static final int OPERATOR = 2;
    /** The id of everything else. */
    public static final int OUTSIDE = 3;
    /** The first number of the Unix users of paths. */
    public static final int FIRST_UID = 70_000;
    /** The last such number. */
    public static final int LAST_UID = 99_999;

    private static final int FIRST_ID = 16;

    /** Returns the id of a Unix user. It needs no plan, so a new team's first task has it at once. */
    public static int idOf(int uid) {
        return uid < FIRST_UID || uid > LAST_UID ? OUTSIDE : uid - FIRST_UID + FIRST_ID;
    }

    /** Returns its id. */
    public int id() {
        return idOf(uid);
    }
}
