package io.slipway.admission;

import io.slipway.runtime.health.Problem;
import io.slipway.runtime.pem.Expiry;
import java.time.Instant;
import java.util.Optional;

/**
 * A join token as it is stored: without its secret.
 *
 * @param id its public part
 * @param digest the SHA-256 of its secret part, in hexadecimal
 * @param name the only agent for which it is valid; empty if it is valid for any agent that was never admitted
 * @param made when it was created
 * @param expires from when on it is not valid
 * @param use the agent that was admitted with it; empty if none was yet. The latest one if it is reusable
 * @param reuse empty if it is for one agent
 */
public record JoinToken(
        String id,
        String digest,
        Optional<String> name,
        Instant made,
        Instant expires,
        Optional<Use> use,
        Optional<Reuse> reuse) {
    /** The expiry of a token that has none, as in RFC 5280 section 4.1.2.5. */
    static final Instant NEVER = Instant.parse("9999-12-31T23:59:59Z");

    static final String VALID = "valid";

    /**
     * How several agents can use it.
     *
     * @param limit how many; empty for any number
     * @param used how many were admitted
     */
    public record Reuse(Optional<Integer> limit, long used, Terms terms) {}

    /**
     * The agent that was admitted.
     *
     * @param name its hostname
     * @param key the fingerprint of its key
     * @param at when it was admitted
     */
    public record Use(String name, String key, Instant at) {}

    JoinToken usedBy(Use by) {
        return new JoinToken(
                id,
                digest,
                name,
                made,
                expires,
                Optional.of(by),
                reuse.map(before -> new Reuse(before.limit(), before.used() + 1, before.terms())));
    }

    /** Whether it has admitted as many agents as it may. */
    boolean isSpent() {
        return reuse.map(many ->
                        many.limit().filter(limit -> many.used() >= limit).isPresent())
                .orElse(use.isPresent());
    }

    String state(Instant now) {
        return isSpent() ? "used" : now.isBefore(expires) ? VALID : "expired";
    }

    @Override
    public String toString() {
        return "join token " + id;
    }

    /** That a scaling group which has used it will soon be refused. One for a few hours is meant to end. */
    Optional<Problem> problem(Instant now) {
        Expiry expiry = Expiry.ofToken(made, expires);
        if (reuse.isEmpty()
                || !state(now).equals(VALID)
                || use.isEmpty()
                || expiry.notice().toHours() < 24) {
            return Optional.empty();
        }
        return expiry.problem(
                        "token-expiring",
                        now,
                        "join-token-" + id,
                        "the reusable join token " + id,
                        "; give new machines a file with a new one, and then run 'slipway node token revoke " + id
                                + "'",
                        "slipway install cloud-init")
                .map(problem -> problem.criticalIf(false));
    }
}
