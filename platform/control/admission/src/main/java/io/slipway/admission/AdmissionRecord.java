package io.slipway.admission;

import java.time.Instant;

/** A change of the {@link AdmissionState}, as it is written to the log. */
sealed interface AdmissionRecord {
    /** The time of the decision. Never earlier than that of the record before. */
    Instant at();

    /** A token was created. */
    record Made(JoinToken token) implements AdmissionRecord {
        @Override
        public Instant at() {
            return token.made();
        }
    }

    /** An agent was admitted with a token. */
    record Used(String id, String name, String key, Instant at) implements AdmissionRecord {}

    /** A token was deleted: revoked, or expired or used long ago. */
    record Removed(String id, Instant at) implements AdmissionRecord {}

    /** All certificates of an agent were revoked. */
    record Revoked(String name, Instant at) implements AdmissionRecord {}
}
