package io.slipway.replication;

import io.slipway.runtime.format.Since;

/**
 * The levels of what a log may contain. A log keeps its level when the masters are upgraded, so that the previous
 * release can still read it. Finalizing the upgrade raises the level; nothing lowers it.
 *
 * <ol>
 *   <li>Everything that 0.1.0 writes.
 *   <li>The level itself, and what else 0.2.0 adds.
 *   <li>What 0.3.0 adds.
 *   <li>What 0.4.0 adds.
 * </ol>
 *
 * @see Since
 */
public final class FormatLevel {
    /** The level of a log that does not state one. */
    public static final int FIRST = 1;

    /** The highest level that this release reads. The file {@code distribution/format-level} tells it to installers. */
    public static final int LATEST = 4;

    private FormatLevel() {}
}
