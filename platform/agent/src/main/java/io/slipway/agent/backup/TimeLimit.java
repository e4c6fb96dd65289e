package io.slipway.agent.backup;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Ends blocking work after a time, by interrupting its thread. */
final class TimeLimit {
    private static final Executor SOON = CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS);

    private final Thread thread = Thread.currentThread();
    private boolean ended;
    private Optional<String> failure = Optional.empty();

    interface Work<T> {
        T run() throws IOException, InterruptedException;
    }

    private TimeLimit() {}

    /** @param late the message of the failure when the time is over */
    static <T> T of(Duration limit, String late, Work<T> work) throws IOException {
        return new TimeLimit().run(limit, () -> late, work);
    }

    /** @param hopeless asked every second on another thread; its message ends the work before the time is over */
    static <T> T of(Duration limit, Supplier<Optional<String>> hopeless, Supplier<String> late, Work<T> work)
            throws IOException {
        TimeLimit watch = new TimeLimit();
        watch.askSoon(hopeless);
        return watch.run(limit, late, work);
    }

    private synchronized void askSoon(Supplier<Optional<String>> hopeless) {
        if (!ended) {
            SOON.execute(() -> hopeless.get().ifPresentOrElse(this::expire, () -> askSoon(hopeless)));
        }
    }

    private <T> T run(Duration limit, Supplier<String> late, Work<T> work) throws IOException {
        CompletableFuture<Boolean> timer =
                new CompletableFuture<Boolean>().completeOnTimeout(true, limit.toMillis(), TimeUnit.MILLISECONDS);
        var unused = timer.thenRun(() -> expire(late.get()));
        try {
            return work.run();
        } catch (IOException | InterruptedException e) {
            Optional<String> why = end();
            if (why.isPresent()) {
                throw new IOException(why.get(), e);
            }
            throw e instanceof IOException own ? own : new InterruptedIOException("it was cancelled");
        } finally {
            timer.cancel(false);
            if (end().isPresent()) {
                Thread.interrupted();
            }
        }
    }

    private synchronized void expire(String why) {
        if (!ended) {
            failure = Optional.of(why);
            thread.interrupt();
        }
    }

    private synchronized Optional<String> end() {
        ended = true;
        return failure;
    }
}
