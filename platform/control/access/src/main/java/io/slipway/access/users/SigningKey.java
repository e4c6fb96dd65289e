package io.slipway.access.users;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/**
 * A pair of RSA keys for tokens. Only the newest pair has a private key and signs; the others only verify.
 *
 * @param id the id in tokens ({@code kid})
 * @param publicKey X.509, base64
 * @param privateKey PKCS#8, base64; empty if the key only verifies
 */
public record SigningKey(
        String id,
        Instant created,
        @JsonProperty("public") String publicKey,
        @JsonProperty("private") String privateKey) {
    public boolean signs() {
        return !privateKey.isEmpty();
    }

    SigningKey retired() {
        return new SigningKey(id, created, publicKey, "");
    }

    @Override
    public String toString() {
        return "signing key " + id;
    }
}
