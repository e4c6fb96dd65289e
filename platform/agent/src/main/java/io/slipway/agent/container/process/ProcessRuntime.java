package io.slipway.agent.container.process;

import io.slipway.runtime.loop.EventLoop;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * What all process containers of an agent share.
 *
 * @param loop for timers; nothing blocks on it
 * @param blocking runs work that blocks
 * @param table the machine's processes
 * @param supervisor starts the supervisor
 * @param users the accounts of the machine
 * @param closed when true, no new work starts
 */
record ProcessRuntime(
        EventLoop loop,
        Executor blocking,
        ProcessTable table,
        Supervisor supervisor,
        TaskUsers users,
        AtomicBoolean closed) {
    private static final Duration RETRY_DELAY = Duration.ofMillis(100);

    /** Runs {@code work} on a thread that may block. Retries while all threads are busy and their queue is full. */
    void run(Runnable work) {
        if (closed.get()) {
            return;
        }
        try {
            blocking.execute(work);
        } catch (RejectedExecutionException e) {
            after(RETRY_DELAY, work);
        }
    }

    /** Runs {@code work} on a thread that may block, after {@code delay}. */
    EventLoop.Timer after(Duration delay, Runnable work) {
        return loop.schedule(delay, () -> run(work));
    }
}
