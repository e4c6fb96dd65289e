package io.slipway.access.users;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.time.Instant;

/** A change of users, tokens or keys, as written to the log. */
public sealed interface AuthRecord {
    /** The cluster has an id, which never changes. */
    record ClusterNamed(String id) implements AuthRecord {}

    /** A user was created or changed. */
    record UserSet(@JsonUnwrapped User user) implements AuthRecord {}

    /** A user was deleted, with its API tokens and trusts. */
    record UserRemoved(String uid) implements AuthRecord {}

    /** Single sign-on was set up or changed. */
    record ProviderSet(Provider provider) implements AuthRecord {}

    /** Single sign-on was turned off. */
    record ProviderRemoved() implements AuthRecord {}

    /** A trust was created or changed. */
    record TrustSet(Trust trust) implements AuthRecord {}

    /** A trust was removed. */
    record TrustRemoved(String name) implements AuthRecord {}

    /** The keys for the tokens of tasks were created or changed. */
    record IdentitySet(IdentityKeys identity) implements AuthRecord {}

    /** An API token was created or used. */
    record TokenIssued(@JsonUnwrapped ApiToken token) implements AuthRecord {}

    /**
     * A token was revoked.
     *
     * @param at the time; tokens that were revoked earlier and have expired since are removed from the list
     * @param expires when the token would have expired
     */
    record TokenRevoked(String id, Instant at, Instant expires) implements AuthRecord {}

    /** All API tokens of a user were revoked. */
    record TokensRevoked(String uid) implements AuthRecord {}

    /**
     * A new key signs tokens. The previous one only verifies them.
     *
     * @param key with the private key
     * @param forget the ids of old keys to delete
     */
    record KeyAdded(@JsonUnwrapped SigningKey key, java.util.List<String> forget) implements AuthRecord {
        public KeyAdded {
            forget = java.util.List.copyOf(forget);
        }
    }
}
