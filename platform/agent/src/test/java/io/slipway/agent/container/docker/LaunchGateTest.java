package io.slipway.agent.container.docker;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.runtime.loop.Daemons;
import io.slipway.runtime.time.Clock;
import io.slipway.testing.Await;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LaunchGateTest {
    private final AtomicLong nanos = new AtomicLong();
    private final AtomicInteger begun = new AtomicInteger();
    private final Semaphore ends = new Semaphore(0);
    private final LaunchGate gate = new LaunchGate(new Clock() {
        @Override
        public Instant now() {
            return Instant.EPOCH;
        }

        @Override
        public long nanoTime() {
            return nanos.get();
        }
    });

    @Test
    void startsFourAtATime() {
        assertThat(running(6)).isEqualTo(4);
    }

    @Test
    void startsOneAtATimeAfterASlowStart() {
        gate.run(() -> nanos.addAndGet(LaunchGate.SLOW.toNanos() + 1));

        assertThat(running(3)).isEqualTo(1);
    }

    @Test
    void startsFourAgainAfterAQuickStart() {
        gate.run(() -> nanos.addAndGet(LaunchGate.SLOW.toNanos() + 1));
        gate.run(nanos::incrementAndGet);

        assertThat(running(6)).isEqualTo(4);
    }

    /** Returns how many of so many launches begin before any has ended. All of them run in the end. */
    private int running(int launches) {
        List<Thread> threads = Stream.generate(() -> {
                    Thread thread = Daemons.start("launch", () -> gate.run(this::launch));
                    Await.until("it waits", () -> thread.getState() == Thread.State.WAITING);
                    return thread;
                })
                .limit(launches)
                .toList();
        int running = begun.get();
        ends.release(launches);
        Await.until("all have run", () -> threads.stream().noneMatch(Thread::isAlive));
        assertThat(begun).hasValue(launches);
        return running;
    }

    private void launch() {
        begun.incrementAndGet();
        ends.acquireUninterruptibly();
    }
}
