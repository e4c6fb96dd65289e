package io.slipway.access.secrets;

/** A change of the secret store, as written to the log. */
sealed interface SecretRecord {
    /** A secret was created or has a new value. */
    record Put(String path, String value) implements SecretRecord {
        @Override
        public String toString() {
            return "secret " + path;
        }
    }

    /** A secret was deleted. */
    record Removed(String path) implements SecretRecord {}
}
