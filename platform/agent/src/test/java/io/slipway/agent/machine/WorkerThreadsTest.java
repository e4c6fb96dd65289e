package io.slipway.agent.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.runtime.loop.ThreadEventLoop;
import io.slipway.runtime.time.Clock;
import io.slipway.testing.Await;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class WorkerThreadsTest {
    @Test
    void retriesWorkThatFindsTheQueueFull() throws Exception {
        CompletableFuture<Void> go = new CompletableFuture<>();
        AtomicInteger done = new AtomicInteger();
        try (ThreadEventLoop loop = new ThreadEventLoop("agent", Clock.system(), 100);
                WorkerThreads threads = new WorkerThreads(
                        new ThreadPoolExecutor(1, 1, 1, TimeUnit.SECONDS, new ArrayBlockingQueue<>(1)))) {
            Executor executor = threads.retrying(loop);
            for (int i = 0; i < 5; i++) {
                executor.execute(() -> {
                    go.join();
                    done.incrementAndGet();
                });
            }
            go.complete(null);
            Await.until("all work", () -> done.get() == 5);
        }
        assertThat(done).hasValue(5);
    }
}
