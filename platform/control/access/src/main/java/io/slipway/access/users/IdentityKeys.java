package io.slipway.access.users;

import java.util.List;

/**
 * With what the cluster signs the tokens of its tasks. No API of the cluster takes these for a login.
 *
 * @param issuer the URL below which others find the keys
 * @param keys the one that signs, and after a rotation the one before
 */
public record IdentityKeys(String issuer, List<SigningKey> keys) {

    /** Where the masters publish them. */
    public static final String PATH = "/acs/identity";

    public IdentityKeys {
        keys = List.copyOf(keys);
    }

    IdentityKeys rotated(SigningKey next) {
        return new IdentityKeys(issuer, List.of(next, keys.get(0).retired()));
    }
}
