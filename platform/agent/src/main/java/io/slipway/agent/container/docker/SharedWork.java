package io.slipway.agent.container.docker;

import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Does work once for all who need it at the same time, and interrupts it when nobody waits any longer. Thread-safe. */
final class SharedWork {
    private final Executor threads;
    private final Map<Object, Run> runs = new HashMap<>();

    /** Blocks, and passes its progress to the consumer. */
    @FunctionalInterface
    interface Work {
        void run(Consumer<String> progress);
    }

    /** @param threads run each piece of work on a thread of its own */
    SharedWork(Executor threads) {
        this.threads = threads;
    }

    /**
     * Starts {@code work}, unless that for an equal key runs.
     *
     * @param result completed with the work; cancel it to stop waiting
     */
    synchronized void join(Object key, Work work, Consumer<String> progress, CompletableFuture<Void> result) {
        Run known = runs.get(key);
        Run run = known == null ? new Run(key, work) : known;
        run.waiting.put(result, progress);
        if (known == null) {
            runs.put(key, run);
            threads.execute(run.task);
        }
        result.whenComplete((done, failure) -> leave(run, result));
    }

    private synchronized void leave(Run run, CompletableFuture<Void> result) {
        run.waiting.remove(result);
        if (run.waiting.isEmpty() && runs.remove(run.key, run)) {
            run.task.cancel(true);
        }
    }

    private final class Run {
        private final Object key;
        private final FutureTask<Void> task;
        private final IdentityHashMap<CompletableFuture<Void>, Consumer<String>> waiting = new IdentityHashMap<>();

        Run(Object key, Work work) {
            this.key = key;
            this.task = new FutureTask<>(
                    () -> {
                        try {
                            work.run(this::report);
                            finish(null);
                        } catch (RuntimeException e) {
                            finish(e);
                        }
                    },
                    null);
        }

        private void report(String progress) {
            List<Consumer<String>> all;
            synchronized (SharedWork.this) {
                all = List.copyOf(waiting.values());
            }
            all.forEach(one -> one.accept(progress));
        }

        private void finish(@Nullable RuntimeException failure) {
            List<CompletableFuture<Void>> all;
            synchronized (SharedWork.this) {
                runs.remove(key, this);
                all = List.copyOf(waiting.keySet());
            }
            for (CompletableFuture<Void> one : all) {
                boolean _ = failure == null ? one.complete(null) : one.completeExceptionally(failure);
            }
        }
    }
}
