package io.slipway.agent.container.docker;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Commands;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ExecStartsTest {
    @Test
    void aPauseWaitsForAStartingCommandAndHoldsBackTheNext() throws Exception {
        AtomicInteger looks = new AtomicInteger();
        ExecStarts starts = new ExecStarts(path -> looks.incrementAndGet() == 3);
        starts.begin(() -> "first");

        starts.suspend();

        assertThat(looks).hasValue(3);
        FutureTask<String> next = new FutureTask<>(() -> starts.begin(() -> "second"));
        Thread thread = new Thread(next);
        thread.start();
        Commands.await(
                "the next one to wait",
                Duration.ofMinutes(1),
                () -> next.isDone() || thread.getState() == Thread.State.WAITING ? true : null);
        assertThat(next).isNotDone();
        starts.resume();
        assertThat(next.get()).isEqualTo("second");
    }
}
