package io.slipway.simulation;

import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * The probabilities of faults, determined by the seed. {@link #stop} ends all faults.
 *
 * <p>Connections keep the order like TCP. Messages that arrive late or out of order belong to an interrupted
 * connection.
 */
public final class Faults {
    private final RandomGenerator random;
    private boolean active;
    private double repeatChance;
    private double loseChance;
    private int slowestMs = 5;

    Faults(RandomGenerator random) {
        this.random = random;
    }

    /** Delays messages by up to {@code milliseconds}, and repeats idempotent ones with this probability. */
    public void start(int milliseconds, double chanceToRepeat) {
        active = true;
        slowestMs = milliseconds;
        repeatChance = chanceToRepeat;
    }

    /** Loses messages between masters with this probability. */
    public void lose(double chance) {
        loseChance = chance;
    }

    /** Ends all faults and delays. */
    public void stop() {
        active = false;
        slowestMs = 5;
        repeatChance = 0;
        loseChance = 0;
    }

    RandomGenerator random() {
        return random;
    }

    boolean areActive() {
        return active;
    }

    /** The delay of the next message. */
    Duration delay() {
        return Duration.ofNanos(200_000 + random.nextLong(slowestMs * 1_000_000L));
    }

    boolean loses() {
        return loseChance > 0 && chance(loseChance);
    }

    boolean repeats() {
        return chance(repeatChance);
    }

    /** Returns true with this probability, from 0 to 1. */
    public boolean chance(double of) {
        return random.nextDouble() < of;
    }

    /** A number from 0 to below {@code bound}. */
    public int below(int bound) {
        return random.nextInt(bound);
    }

    /** A time from {@code fromMs} to below {@code toMs} milliseconds. */
    public Duration between(long fromMs, long toMs) {
        return Duration.ofMillis(fromMs + random.nextLong(toMs - fromMs));
    }
}
