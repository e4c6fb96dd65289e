package io.slipway.universe.cassandra.maintenance;

import io.slipway.runtime.loop.Daemons;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** Waits for a call into Cassandra that ignores interrupts, and can stop it all the same. */
final class LongCall {
    private LongCall() {}

    /**
     * Runs {@code call} on a thread of its own.
     *
     * @param tick called every second while it runs
     * @param stop makes the call return early; called when this thread is interrupted
     */
    static <T> T run(Supplier<T> call, Runnable tick, Runnable stop) throws InterruptedException {
        FutureTask<T> task = new FutureTask<>(call::get);
        Daemons.start(Thread.currentThread().getName() + "-call", task);
        while (true) {
            try {
                return task.get(1, TimeUnit.SECONDS);
            } catch (TimeoutException e) {
                tick.run();
            } catch (InterruptedException e) {
                stop.run();
                throw e;
            } catch (ExecutionException e) {
                if (e.getCause() instanceof RuntimeException cause) {
                    throw cause;
                }
                throw new IllegalStateException(String.valueOf(e.getCause()), e);
            }
        }
    }
}
