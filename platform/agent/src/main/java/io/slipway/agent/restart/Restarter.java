package io.slipway.agent.restart;

import io.slipway.runtime.loop.EventLoop;
import io.slipway.runtime.time.Backoff;
import java.time.Duration;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Holds back the end of a task until a master answers, or the agent has none and restarts the task. An end is either
 * reported or undone, never both: so masters launch no successor beside a task that runs again, and what it has booked
 * stays booked. Owner: the loop it is given.
 */
public final class Restarter {
    private static final Duration SHORTEST = Duration.ofSeconds(1);
    private static final Duration LONGEST = Duration.ofMinutes(1);

    private final EventLoop loop;
    private final MasterContact contact;
    private final Backoff backoff;
    private @Nullable Held held;
    private long restartedNanos;

    private record Held(Runnable report, EventLoop.Timer timer) {}

    /** For one task. */
    public Restarter(EventLoop loop, MasterContact contact, RandomGenerator random) {
        this.loop = loop;
        this.contact = contact;
        this.backoff = new Backoff(SHORTEST, LONGEST, random);
    }

    /** No process of the task is left. Runs one of the two actions, now or later. */
    public void ended(Runnable report, Runnable restart) {
        if (loop.clock().nanoTime() - restartedNanos > LONGEST.toNanos()) {
            backoff.reset();
        }
        hold(backoff.next(), report, restart);
        contact.ifAnswering(this::release);
    }

    private void hold(Duration delay, Runnable report, Runnable restart) {
        held = new Held(report, loop.schedule(delay, () -> {
            if (contact.isAlone()) {
                held = null;
                restartedNanos = loop.clock().nanoTime();
                restart.run();
            } else {
                hold(SHORTEST, report, restart);
            }
        }));
    }

    /** Reports the end, if one is held back: a session has started, or the task is killed. */
    public void release() {
        Held present = held;
        cancel();
        if (present != null) {
            present.report().run();
        }
    }

    /** Does neither. */
    public void cancel() {
        if (held != null) {
            held.timer().cancel();
            held = null;
        }
    }
}
