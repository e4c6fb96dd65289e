package io.slipway.agent.task;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.runtime.loop.ThreadEventLoop;
import io.slipway.runtime.time.Clock;
import io.slipway.testing.Await;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class TaskThreadsTest {
    @Test
    void losesNoActionWhenTheLoopIsOverloaded() throws Exception {
        CompletableFuture<Void> started = new CompletableFuture<>();
        CompletableFuture<Void> go = new CompletableFuture<>();
        AtomicInteger done = new AtomicInteger();
        try (ThreadEventLoop loop = new ThreadEventLoop("agent", Clock.system(), 1)) {
            TaskThreads threads = new TaskThreads(loop, Runnable::run);
            loop.execute(() -> {
                started.complete(null);
                go.join();
            });
            Await.get(started);
            for (int i = 0; i < 3; i++) {
                threads.onLoop(done::incrementAndGet);
            }
            go.complete(null);
            Await.until("all actions", () -> done.get() == 3);
            threads.detach();
            threads.onLoop(done::incrementAndGet);
        }
        assertThat(done).as("nothing after the task was detached").hasValue(3);
    }
}
