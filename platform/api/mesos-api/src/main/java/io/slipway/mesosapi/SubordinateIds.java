package io.slipway.mesosapi;

import java.util.Optional;

/**
 * The further user and group ids of a team, which its tasks have while they build images. They follow from the team's
 * uid, so they are stored nowhere, are the same on all nodes, and are never those of another team.
 */
public record SubordinateIds(long first) {
    /** How many a team has. The first is a multiple of this, on which the packet filter relies. */
    public static final int COUNT = 65_536;

    private static final int FIRST_UID = 70_000;
    private static final int LAST_UID = 99_999;

    /** Above the ranges that useradd, LXD and systemd-nspawn hand out. Files on disk have these ids. */
    private static final long FIRST = 0x7000_0000L;

    /** Those of the user of a {@link Confinement}; empty for a uid that masters give to no team. */
    public static Optional<SubordinateIds> of(int uid) {
        return uid < FIRST_UID || uid > LAST_UID
                ? Optional.empty()
                : Optional.of(new SubordinateIds(FIRST + (long) (uid - FIRST_UID) * COUNT));
    }

    /** The highest of them. */
    public long last() {
        return first + COUNT - 1;
    }

    /** Whether one of them is among {@code count} ids from {@code start} on. */
    public boolean overlaps(long start, long count) {
        return count > 0 && start <= last() && first - start < count;
    }

    @Override
    public String toString() {
        return first + "-" + last();
    }
}
