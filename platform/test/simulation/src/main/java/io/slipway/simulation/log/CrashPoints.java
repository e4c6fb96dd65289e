package io.slipway.simulation.log;

/** Is called at each step of a member of the log, where tests can let it crash. */
@FunctionalInterface
public interface CrashPoints {
    /** No crashes. */
    CrashPoints NONE = (member, place) -> {};

    /** A step in the processing of an entry, a vote or a snapshot. */
    enum Place {
        APPENDED,
        FLUSHED,
        SENT,
        RECEIVED,
        VOTED,
        COMMITTED,
        ACKNOWLEDGED,
        ELECTED,
        SNAPSHOT_TAKEN,
        SNAPSHOT_SENT,
        SNAPSHOT_RECEIVED
    }

    /** Called when {@code member} has reached a step. It may have crashed when this returns. */
    void reached(int member, Place place);
}
