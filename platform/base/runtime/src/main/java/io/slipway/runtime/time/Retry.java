package io.slipway.runtime.time;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * When a blocking thread tries something again: the pauses, and the limits of attempts and time. An interrupt ends the
 * attempts. Components on an event loop schedule theirs with a {@link Backoff} instead.
 *
 * @param first the pause after the first attempt; each further one is twice as long
 * @param longest the longest pause
 * @param attemptsMax including the first
 * @param limit no pause begins later than this after the start
 * @param pause blocks for a time; may throw to end the attempts
 */
public record Retry(
        Duration first, Duration longest, long attemptsMax, Clock clock, Duration limit, Consumer<Duration> pause) {
    /** One attempt only. */
    public static final Retry NEVER = every(Duration.ZERO).attempts(1);

    /** Equal pauses, without a limit. */
    public static Retry every(Duration interval) {
        return doubling(interval, interval);
    }

    /** Growing pauses, without a limit. */
    public static Retry doubling(Duration first, Duration longest) {
        return new Retry(
                first,
                longest,
                Long.MAX_VALUE,
                Clock.system(),
                ChronoUnit.FOREVER.getDuration(),
                Pause::unlessInterrupted);
    }

    /** The same with at most so many attempts. */
    public Retry attempts(long count) {
        return new Retry(first, longest, count, clock, limit, pause);
    }

    /** The same with a time limit. */
    public Retry within(Clock source, Duration time) {
        return new Retry(first, longest, attemptsMax, source, time, pause);
    }

    /** The same with another way to wait, such as one that can be cancelled. */
    public Retry pausing(Consumer<Duration> other) {
        return new Retry(first, longest, attemptsMax, clock, limit, other);
    }

    /** Work that can be repeated. */
    @FunctionalInterface
    public interface Action<T, E extends Exception> {
        /** Makes one attempt. */
        T run() throws E;
    }

    /** Returns the first result that is {@code done}, or the last one at a limit. Exceptions end the attempts. */
    public <T, E extends Exception> T poll(Action<T, E> action, Predicate<T> done) throws E {
        Attempts attempts = start();
        T result;
        do {
            result = action.run();
        } while (!done.test(result) && attempts.again());
        return result;
    }

    /** Waits for a condition; false at a limit. */
    public <E extends Exception> boolean await(Action<Boolean, E> condition) throws E, InterruptedException {
        boolean met = poll(condition, done -> done);
        if (!met && Thread.interrupted()) {
            throw new InterruptedException();
        }
        return met;
    }

    /** Repeats an action while its failure is {@code temporary}. Throws the last failure at a limit. */
    public <T, E extends Exception> T call(Action<T, E> action, Predicate<Exception> temporary) throws E {
        Attempts attempts = start();
        while (true) {
            try {
                return action.run();
            } catch (Exception e) {
                if (!temporary.test(e) || !attempts.again()) {
                    throw e;
                }
            }
        }
    }

    /** Begins to count attempts and time, for a loop of the caller. */
    public Attempts start() {
        return new Attempts(this);
    }

    /** One series of attempts. Used by one thread. */
    public static final class Attempts {
        private final Retry retry;
        private final long startNanos;
        private Duration next;
        private long count = 1;

        private Attempts(Retry retry) {
            this.retry = retry;
            this.startNanos = retry.clock.nanoTime();
            this.next = retry.first;
        }

        /** The number of the present attempt, from 1. */
        public long count() {
            return count;
        }

        /** Whether the limits allow another attempt. */
        public boolean hasNext() {
            return allows(Duration.ZERO);
        }

        /** Pauses before the next attempt; false if there is none. */
        public boolean again() {
            return again(Duration.ZERO);
        }

        /** The same with a minimum for the pause, such as a server's {@code Retry-After}. */
        public boolean again(Duration atLeast) {
            if (!allows(atLeast)) {
                return false;
            }
            retry.pause.accept(Collections.max(List.of(next, atLeast)));
            next = Collections.min(List.of(next.multipliedBy(2), retry.longest));
            count++;
            return !Thread.currentThread().isInterrupted();
        }

        private boolean allows(Duration wait) {
            return count < retry.attemptsMax
                    && wait.plusNanos(retry.clock.nanoTime() - startNanos).compareTo(retry.limit) < 0
                    && !Thread.currentThread().isInterrupted();
        }
    }
}
