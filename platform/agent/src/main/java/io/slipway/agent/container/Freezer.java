package io.slipway.agent.container;

import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/** Pauses all processes of a container for as long as anybody asks for it. Thread-safe. */
public final class Freezer {
    private final Mechanism mechanism;
    private final AtomicLong changes = new AtomicLong();
    private final Set<Thread> holders = new HashSet<>();

    /** How a kind of container is paused. It must go on by itself if the agent dies. Both methods block. */
    public interface Mechanism {
        /** For a container without processes. */
        Mechanism NONE = new Mechanism() {
            @Override
            public void freeze() {}

            @Override
            public void thaw() {}
        };

        void freeze() throws IOException;

        /** Is also called after {@link #freeze} has failed. */
        void thaw();
    }

    public Freezer(Mechanism mechanism) {
        this.mechanism = mechanism;
    }

    /** Counts the starts and ends of pauses, so it is odd during one. Does not block. */
    public long changes() {
        return changes.get();
    }

    /** Blocks. The same thread must call {@link #thaw}, also after a failure. */
    public synchronized void freeze() throws IOException {
        if (holders.add(Thread.currentThread()) && holders.size() == 1) {
            changes.incrementAndGet();
            mechanism.freeze();
        }
    }

    /** Blocks, also if the thread is interrupted. */
    public synchronized void thaw() {
        if (holders.remove(Thread.currentThread()) && holders.isEmpty()) {
            resume();
        }
    }

    /** Ends a pause for all who hold it, so that a task that is stopped can use its grace. Blocks. */
    public synchronized void cancel() {
        if (!holders.isEmpty()) {
            holders.clear();
            resume();
        }
    }

    private void resume() {
        boolean interrupted = Thread.interrupted();
        mechanism.thaw();
        changes.incrementAndGet();
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
