package io.slipway.access.sso;

import io.slipway.access.users.Provider;

/**
 * A login that is under way at the provider.
 *
 * @param state random; nonce and PKCE verifier are derived from it
 * @param address the front door to which the browser returns
 */
public record LoginAttempt(String state, String address) {
    /** The path to which the provider sends browsers back. */
    public static final String CALLBACK = "/login/sso/callback";

    String redirect() {
        return address + CALLBACK;
    }

    String nonce(Provider provider) {
        return new Seals(provider).derive("nonce", state);
    }

    String verifier(Provider provider) {
        return new Seals(provider).derive("verifier", state);
    }
}
