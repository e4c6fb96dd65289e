package io.slipway.agent.backup;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Ends blocking work after a time, by interrupting its thread. */
final class TimeLimit {
    private final Thread thread = Thread.currentThread();
    private boolean ended;
    private boolean expired;

    interface Work<T> {
        T run() throws IOException, InterruptedException;
    }

    private TimeLimit() {}

    /** @param late the message of the failure when the time is over */
    static <T> T of(Duration limit, String late, Work<T> work) throws IOException {
        TimeLimit watch = new TimeLimit();
        CompletableFuture<Boolean> timer =
                new CompletableFuture<Boolean>().completeOnTimeout(true, limit.toMillis(), TimeUnit.MILLISECONDS);
        var unused = timer.thenRun(watch::expire);
        try {
            return work.run();
        } catch (IOException | InterruptedException e) {
            if (watch.end()) {
                throw new IOException(late, e);
            }
            throw e instanceof IOException failure ? failure : new InterruptedIOException("it was cancelled");
        } finally {
            timer.cancel(false);
            if (watch.end()) {
                Thread.interrupted();
            }
        }
    }

    private synchronized void expire() {
        if (!ended) {
            expired = true;
            thread.interrupt();
        }
    }

    private synchronized boolean end() {
        ended = true;
        return expired;
    }
}
