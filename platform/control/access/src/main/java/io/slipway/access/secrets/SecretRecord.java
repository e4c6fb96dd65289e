package io.slipway.access.secrets;

import java.util.Optional;

/** A change of the secret store, as written to the log. */
sealed interface SecretRecord {
    /**
     * A secret was created or has a new value.
     *
     * @param as its version; empty in records of format level 1; the value before it is lost then
     */
    record Put(String path, String value, Optional<SecretVersion> as) implements SecretRecord {

        Put(String path, String value) {
            this(path, value, Optional.empty());
        }

        @Override
        public String toString() {
            return "secret " + path;
        }
    }

    /** A secret was deleted. */
    record Removed(String path) implements SecretRecord {}
}
