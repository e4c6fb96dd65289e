package io.slipway.universe.jenkins.pool;

import java.time.Duration;
import java.time.Instant;

/**
 * The backoff of a template whose agents fail to start or connect: the pause doubles with each failure, and after it
 * only one agent at a time is started until one has connected. After a refusal by a policy none is started until
 * somebody asks again.
 */
final class LaunchBackoff {
    private static final Duration MIN_PAUSE = Duration.ofSeconds(5);
    private static final Duration MAX_PAUSE = Duration.ofMinutes(10);

    private int failures;
    private String refusal = "";
    private String why = "";
    private String log = "";
    private Instant until = Instant.MIN;

    void failed(String reason, Instant now) {
        if (now.isBefore(until)) {
            return; // started together with an agent whose failure was counted
        }
        failures++;
        why = reason;
        Duration pause = MIN_PAUSE.multipliedBy(1L << Math.min(10, failures - 1));
        until = now.plus(pause.compareTo(MAX_PAUSE) > 0 ? MAX_PAUSE : pause);
    }

    void refused(String reason) {
        refusal = reason;
    }

    void askedAgain() {
        refusal = "";
    }

    void log(String text) {
        log = text;
    }

    void succeeded() {
        failures = 0;
        why = "";
        log = "";
        until = Instant.MIN;
    }

    /** How many more agents may be started, while {@code connecting} are not connected yet. */
    int allowed(int connecting, Instant now) {
        if (!refusal.isEmpty()) {
            return 0;
        }
        if (failures == 0) {
            return Integer.MAX_VALUE;
        }
        return connecting > 0 || now.isBefore(until) ? 0 : 1;
    }

    boolean isFailing() {
        return failures > 0 || !refusal.isEmpty();
    }

    /** The failure, for messages. */
    String message(Instant now) {
        if (!refusal.isEmpty()) {
            return "the cluster refuses its agents, and is asked again with the next build: " + refusal;
        }
        String next = now.isBefore(until)
                ? "; next attempt in "
                        + Math.max(1, Duration.between(now, until).toSeconds()) + " s"
                : "; trying one agent";
        return (failures == 1 ? "the last agent" : "the last " + failures + " agents") + " failed to start: " + why
                + next + (log.isBlank() ? "" : ". Its log ends with:\n" + log.strip());
    }
}
