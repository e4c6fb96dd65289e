package io.slipway.autoscale;

import io.slipway.autoscale.measure.AppState;
import io.slipway.autoscale.measure.Rates;
import io.slipway.autoscale.rule.Reading;
import io.slipway.autoscale.rule.Situation;
import io.slipway.autoscale.rule.Verdict;
import io.slipway.marathonapi.PathId;
import io.slipway.runtime.health.Problem;
import io.slipway.runtime.health.Trouble;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What only the leader knows about an autoscaled app. On the loop only. */
final class Session {
    /** The time between decisions. */
    private static final Duration PERIOD = Duration.ofSeconds(15);

    /** Rates need two measurements, so the first decisions are closer to each other. */
    private static final Duration FIRST_PERIOD = Duration.ofSeconds(5);

    private static final int FIRST_ROUNDS = 3;

    final PathId app;
    final Rates rates = new Rates();
    private final Map<String, Instant> failures = new HashMap<>();
    private final Trouble trouble = new Trouble(Duration.ofMinutes(5));
    private int rounds;
    private boolean busy;
    private long dueNanos;
    private @Nullable Outcome outcome;

    /**
     * The last decision.
     *
     * @param instances the number after it
     */
    record Outcome(Instant at, int instances, int wanted, Verdict.Rule rule, String reason, List<Reading> readings) {}

    Session(PathId app, long nanos) {
        this.app = app;
        this.dueNanos = nanos;
    }

    /** Another policy is followed at once. */
    void hurry(long nanos) {
        rounds = 0;
        dueNanos = nanos;
    }

    /** Negative if no decision should begin now. */
    long overdue(long nanos) {
        return busy ? -1 : nanos - dueNanos;
    }

    void begin() {
        busy = true;
    }

    void end(long nanos) {
        busy = false;
        rounds = Math.min(FIRST_ROUNDS, rounds + 1);
        dueNanos = nanos + (rounds < FIRST_ROUNDS ? FIRST_PERIOD : PERIOD).toNanos();
    }

    /** The number of recent failures. The scheduler shows only the last one of instances that have no task. */
    int failures(AppState state, Instant now) {
        failures.putAll(state.failures());
        Instant configured = state.app().versionInfo().lastConfigChangeAt();
        failures.values().removeIf(at -> at.isBefore(now.minus(Situation.FAILURE_WINDOW)) || at.isBefore(configured));
        return failures.size();
    }

    /** Why the app has not followed its load for minutes; empty if it has. Called at each tick. */
    Optional<Problem> checkTrouble(long nanos) {
        trouble.attempted(
                outcome()
                        .filter(last -> last.rule() == Verdict.Rule.ERROR || last.rule() == Verdict.Rule.NO_DATA)
                        .map(Outcome::reason)
                        .orElse(""),
                nanos);
        return Optional.of(trouble.lasting(nanos))
                .filter(why -> !why.isEmpty())
                .map(why -> app + " does not follow its load: " + why
                        + "; check the source of its metrics, or change its 'autoscale'")
                .map(why -> Problem.critical("autoscale-failing", app.toString(), why, "slipway app autoscale " + app)
                        .withPath(app.toString()));
    }

    Optional<Outcome> outcome() {
        return Optional.ofNullable(outcome);
    }

    /** Returns whether another rule has decided than last time. */
    boolean decided(Outcome next) {
        boolean news = next.rule() != (outcome == null ? Verdict.Rule.METRICS : outcome.rule());
        outcome = next;
        return news;
    }
}
