package io.slipway.runtime.testing;

import io.slipway.runtime.loop.EventLoop;
import io.slipway.runtime.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.concurrent.RejectedExecutionException;

/**
 * An event loop that runs when its {@link SimulatedTime} advances. After {@link #crash} it runs nothing; while it is
 * {@linkplain #stall paused}, all tasks wait.
 */
public final class SimulatedLoop implements EventLoop {
    private final String name;
    private final SimulatedTime time;
    private final ClockError watch;
    private final Clock clock;
    private final ArrayDeque<Runnable> held = new ArrayDeque<>();
    private Duration jump = Duration.ZERO;
    private long stalledUntilNanos;
    private boolean crashed;
    private boolean running;

    SimulatedLoop(String name, SimulatedTime time, ClockError watch) {
        this.name = name;
        this.time = time;
        this.watch = watch;
        Clock own = watch.on(time);
        this.clock = new Clock() {
            @Override
            public Instant now() {
                return own.now().plus(jump);
            }

            @Override
            public long nanoTime() {
                return own.nanoTime();
            }
        };
    }

    /** Sets its wall clock so far ahead; zero sets it right again. Timers and the monotonic clock do not notice. */
    public void setClockAhead(Duration ahead) {
        jump = ahead;
    }

    /** Pauses the loop, like a long garbage collection or a stopped process. Tasks wait in order. */
    public void stall(Duration duration) {
        stalledUntilNanos = Math.max(stalledUntilNanos, time.nanoTime() + duration.toNanos());
    }

    /** Simulates a crash of the process: drops all queued tasks and refuses new ones. */
    public void crash() {
        crashed = true;
    }

    /** Whether the loop has crashed. */
    public boolean isCrashed() {
        return crashed;
    }

    @Override
    public void execute(Runnable task) {
        if (crashed) {
            throw new RejectedExecutionException(name + " crashed");
        }
        SimulatedTime.Event unused = time.after(Duration.ZERO, () -> run(task));
    }

    @Override
    public Timer schedule(Duration delay, Runnable task) {
        boolean[] cancelled = {false};
        SimulatedTime.Event event = time.after(
                watch.truly(delay),
                () -> run(() -> {
                    if (!cancelled[0]) {
                        task.run();
                    }
                }));
        return () -> {
            cancelled[0] = true;
            time.cancel(event);
        };
    }

    @Override
    public boolean inLoop() {
        return running;
    }

    @Override
    public Clock clock() {
        return clock;
    }

    private void run(Runnable task) {
        if (crashed) {
            return;
        }
        if (!held.isEmpty() || time.nanoTime() < stalledUntilNanos) {
            hold(task);
            return;
        }
        now(task);
    }

    private void hold(Runnable task) {
        held.add(task);
        if (held.size() == 1) {
            resumeLater();
        }
    }

    private void resumeLater() {
        SimulatedTime.Event unused = time.after(Duration.ofNanos(stalledUntilNanos - time.nanoTime()), this::resume);
    }

    private void resume() {
        if (crashed) {
            return;
        }
        if (time.nanoTime() < stalledUntilNanos) {
            resumeLater();
            return;
        }
        Runnable first = held.poll();
        if (!held.isEmpty()) {
            resumeLater();
        }
        if (first != null) {
            now(first);
        }
    }

    private void now(Runnable task) {
        running = true;
        try {
            task.run();
        } finally {
            running = false;
        }
    }
}
