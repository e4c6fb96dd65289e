package io.slipway.replication;

import io.slipway.runtime.loop.EventLoop;
import java.util.List;
import java.util.function.Supplier;

/** Receives the events of a log for one component. All methods except {@link #loop} are called on that loop. */
public interface LogListener {
    /** The component's event loop. */
    EventLoop loop();

    /** The first {@link FormatLevel} with this component; snapshots of lower levels leave it out. Any thread. */
    default int firstLevel() {
        return FormatLevel.FIRST;
    }

    /** Replaces the whole state; no bytes mean the empty state. Never called while this process leads. */
    void restore(byte[] snapshot);

    /** Applies records that this process did not append itself in the present term. */
    void committed(List<byte[]> records);

    /** The state is no longer older than the leader's was a moment ago. Only called when somebody waits for that. */
    default void caughtUp() {}

    /**
     * Captures the state with everything appended and committed so far. The supplier is called later on a thread of the
     * log, while the component continues. May be called while appends are in flight: the log uses the state once they
     * are committed, and drops it if their outcome becomes unknown.
     */
    Supplier<byte[]> snapshot();

    /**
     * This process has become the leader: it has applied everything committed before, and can append with {@code term}.
     */
    void leading(long term);

    /**
     * This process has lost leadership. The outcome of unacknowledged appends is unknown; {@link #restore} follows with
     * the state.
     */
    void following();

    /** The log has failed for good; the process should report this and exit. */
    void failed(LogException cause);
}
