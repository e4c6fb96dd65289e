package io.slipway.scheduler.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.runtime.loop.EventLoop;
import io.slipway.runtime.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ThrottleTest {
    private final SlowLoop loop = new SlowLoop();
    private final List<Long> done = new ArrayList<>();

    @Test
    void runsOnceForManyRequests() {
        Throttle throttle = new Throttle(loop, () -> done.add(loop.nanos));
        throttle.soon();
        throttle.soon();
        loop.runAll();
        assertThat(done).hasSize(1);
        throttle.soon();
        loop.runAll();
        assertThat(done).hasSize(2);
        assertThat(loop.delays).containsOnly(Duration.ZERO);
    }

    @Test
    void pausesLongerAfterLongWork() {
        Throttle throttle = new Throttle(loop, () -> work(Duration.ofMillis(50)));
        throttle.soon();
        loop.runAll();
        throttle.soon();
        assertThat(loop.delays).containsExactly(Duration.ZERO, Duration.ofMillis(50L * Throttle.REST));
    }

    @Test
    void limitsThePause() {
        Throttle throttle = new Throttle(loop, () -> work(Duration.ofSeconds(3)));
        throttle.soon();
        loop.runAll();
        throttle.soon();
        assertThat(loop.delays).containsExactly(Duration.ZERO, Throttle.LONGEST);
    }

    @Test
    void runsAgainAfterAFailure() {
        Throttle throttle = new Throttle(loop, () -> {
            done.add(loop.nanos);
            throw new IllegalStateException("on purpose");
        });
        throttle.soon();
        loop.runAll();
        throttle.soon();
        loop.runAll();
        assertThat(done).hasSize(2);
    }

    private void work(Duration time) {
        loop.nanos += time.toNanos();
    }

    /** A loop whose time passes only while work runs. */
    private static final class SlowLoop implements EventLoop, Clock {
        private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
        private final List<Duration> delays = new ArrayList<>();
        private long nanos;

        void runAll() {
            for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
                try {
                    task.run();
                } catch (IllegalStateException e) {
                    assertThat(e).hasMessage("on purpose");
                }
            }
        }

        @Override
        public void execute(Runnable task) {
            tasks.add(task);
        }

        @Override
        public Timer schedule(Duration delay, Runnable task) {
            delays.add(delay);
            tasks.add(task);
            return () -> tasks.remove(task);
        }

        @Override
        public boolean inLoop() {
            return true;
        }

        @Override
        public Clock clock() {
            return this;
        }

        @Override
        public Instant now() {
            return Instant.EPOCH.plusNanos(nanos);
        }

        @Override
        public long nanoTime() {
            return nanos;
        }
    }
}
