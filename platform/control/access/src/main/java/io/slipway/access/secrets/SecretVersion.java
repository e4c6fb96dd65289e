package io.slipway.access.secrets;

import java.time.Instant;
import java.util.Optional;

/**
 * One of the values that a secret has had, without the value.
 *
 * @param number counts from 1
 * @param created empty if it was set before secrets had versions
 * @param restores the number with which this value first appeared, if it came back by a rollback
 */
record SecretVersion(int number, Optional<Instant> created, Optional<Integer> restores) {

    /** That of a value from before that level. */
    static final SecretVersion UNDATED = new SecretVersion(1, Optional.empty(), Optional.empty());

    int origin() {
        return restores.orElse(number);
    }
}
