package io.slipway.pipeline.timeseries.storage.tables;

import java.util.Comparator;
import java.util.UUID;

/**
 * The result of the changes of a bucket with a range of versions, sorted into blocks that never change. One with
 * deletions among them begins at the bucket's first version, so no segment has to store any.
 *
 * @param id its upper half is the time at which it was begun, in microseconds
 * @param sinceMs when it was begun, or became ready
 */
public record Segment(UUID id, Versions versions, State state, long sinceMs, Content content) {
    /** By their first versions, and each before those that it replaces. */
    public static final Comparator<Segment> REPLACING_FIRST =
            (a, b) -> a.replaces(b) ? -1 : b.replaces(a) ? 1 : Long.compare(a.versions.from(), b.versions.from());

    /** A segment only moves down this list. The positions are stored. */
    public enum State {
        /** Its blocks are being written; nobody reads it. */
        WRITING,
        /** It is read, and all that it replaces still exists. */
        READY,
        /** Its part of the log may be gone, and so may the segments that it replaces. */
        SETTLING,
        /** Its part of the log is gone. */
        SETTLED,
        /** Its blocks are being removed. */
        DISCARDED
    }

    /**
     * What is in it.
     *
     * @param weight the approximate memory for its points, unpacked
     */
    public record Content(int blocks, long weight, long firstMs, long lastMs) {
        public static final Content NONE = new Content(0, 0, Long.MAX_VALUE, Long.MIN_VALUE);
    }

    public Segment in(State next) {
        return new Segment(id, versions, next, sinceMs, content);
    }

    public boolean isReadable() {
        return state == State.READY || isFinal();
    }

    /** Whether what it replaces may be gone. */
    public boolean isFinal() {
        return state == State.SETTLING || state == State.SETTLED;
    }

    /** A strict order, so that two processes never remove each other's segment. */
    public boolean replaces(Segment other) {
        return versions.equals(other.versions)
                ? id.compareTo(other.id) > 0
                : versions.from() <= other.versions.from() && versions.to() >= other.versions.to();
    }
}
