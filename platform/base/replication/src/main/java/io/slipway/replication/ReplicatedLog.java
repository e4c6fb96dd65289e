package io.slipway.replication;

/**
 * A log shared by the components of a node. Each component joins it with its own channel; the entries of all channels
 * are committed in one order. Any IO error in the log ends leadership for good and is reported through {@link
 * LogListener#failed}.
 *
 * <p>Order of calls to a listener, always on its own event loop: {@link LogListener#restore} (once, with an empty
 * snapshot if there is none), then {@link LogListener#committed} for everything after it, then possibly {@link
 * LogListener#leading}. After {@link LogListener#following} everything starts again with {@code restore}. The same
 * happens on a follower that was so far behind that it received a snapshot.
 */
public interface ReplicatedLog extends AutoCloseable {
    /**
     * Adds a component. The {@code name} is written to disk with each entry. Call it before {@link #start}.
     *
     * @throws IllegalStateException if the log was started, or the name is taken
     */
    LogChannel join(String name, LogListener listener);

    /**
     * Reads the log on disk, passes it to the listeners, and takes part from then on.
     *
     * @throws LogException if the files are damaged, belong to another log, have a newer format, or are not accessible;
     *     nothing is changed
     */
    void start();

    /**
     * Hands over leadership, if this process leads, and stops. Everything acknowledged is on disk. Appends in flight
     * are still written and answered; listeners get no other calls, and later appends fail.
     */
    @Override
    void close();
}
