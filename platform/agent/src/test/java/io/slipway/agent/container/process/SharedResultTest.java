package io.slipway.agent.container.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.testing.Await;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SharedResultTest {
    private final AtomicInteger runs = new AtomicInteger();

    @Test
    void thoseWhoAskDuringARunShareTheNextOne() throws InterruptedException {
        CompletableFuture<Boolean> mayEnd = new CompletableFuture<>();
        SharedResult<Integer> shared = new SharedResult<>(() -> {
            int run = runs.incrementAndGet();
            mayEnd.join();
            return run;
        });
        ConcurrentLinkedQueue<Integer> results = new ConcurrentLinkedQueue<>();
        List<Thread> callers = Stream.generate(() -> new Thread(() -> results.add(shared.next())))
                .limit(4)
                .toList();

        callers.get(0).start();
        Await.until("the first run", () -> runs.get() == 1);
        for (Thread caller : callers.subList(1, 4)) {
            caller.start();
            Await.until("it waits", () -> caller.getState() != Thread.State.RUNNABLE);
        }
        mayEnd.complete(true);
        for (Thread caller : callers) {
            caller.join();
        }

        assertThat(results).containsExactlyInAnyOrder(1, 2, 2, 2);
        assertThat(shared.next()).isEqualTo(3);
    }

    @Test
    void runsAgainAfterAFailure() {
        SharedResult<Integer> shared = new SharedResult<>(() -> 6 / runs.getAndIncrement());

        assertThatThrownBy(shared::next).hasCauseInstanceOf(ArithmeticException.class);
        assertThat(shared.next()).isEqualTo(6);
    }
}
