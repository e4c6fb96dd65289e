package io.slipway.access.policy;

import java.util.Optional;

/** Allows or denies a power. */
public record Rule(boolean allow, Permit permit) {
    /** Whether it allows what is wanted; empty if it says nothing about that. An allowed priority is the highest. */
    Optional<Boolean> decide(Permit wanted) {
        if (permit.power().isLevel() && wanted.power() == permit.power()) {
            if (allow) {
                return Optional.of(permit.covers(wanted));
            }
            return permit.value().isEmpty() || wanted.covers(permit) ? Optional.of(false) : Optional.empty();
        }
        return (allow ? permit.covers(wanted) : permit.overlaps(wanted)) ? Optional.of(allow) : Optional.empty();
    }

    /** Whether it takes the place of an earlier rule of its path. */
    boolean replaces(Rule earlier) {
        if (permit.power().isLevel() && earlier.permit.power() == permit.power()) {
            return allow || permit.value().isEmpty() || permit.equals(earlier.permit);
        }
        return permit.covers(earlier.permit);
    }
}
