package io.slipway.access;

import io.slipway.access.tokens.Tokens;
import io.slipway.access.users.SigningKey;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Instant;

/** RSA keys for all tests of the module. Generating one takes longer than most tests. */
public final class TestKeys {
    /** The key of a service account. */
    public static final KeyPair SERVICE = pair();

    /** The key of somebody else. */
    public static final KeyPair FOREIGN = pair();

    private static final SigningKey CLUSTER = Tokens.newKey("", Instant.EPOCH);

    private TestKeys() {}

    /** A signing key of the cluster; all of them have the same key pair. */
    public static SigningKey signing(String id, Instant created) {
        return new SigningKey(id, created, CLUSTER.publicKey(), CLUSTER.privateKey());
    }

    private static KeyPair pair() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
            generator.initialize(2048);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java platform has RSA", e);
        }
    }
}
