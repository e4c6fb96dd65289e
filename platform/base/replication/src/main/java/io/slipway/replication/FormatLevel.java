package io.slipway.replication;

import io.slipway.runtime.format.Since;

/**
 * The levels of what a log may contain. A log keeps its level when the masters are upgraded, so that the previous
 * release can still read it. Finalizing the upgrade raises the level; nothing lowers it.
 *
 * <p>Level 1 is what 0.1.0 wrote, and 0.2.0 to 0.5.0 added a level each. Their logs and backups are read, and raised
 * to {@link #OLDEST} before any component decides.
 *
 * @see Since
 */
public final class FormatLevel {
    /** The level of a log that does not state one. */
    public static final int FIRST = 1;

    /** The lowest level at which components decide. Nothing up to it needs a mark or a check. */
    public static final int OLDEST = 4;

    /** The highest level that this release reads. The file {@code distribution/format-level} tells it to installers. */
    public static final int LATEST = 5;

    private FormatLevel() {}
}
