package io.slipway.http;

import io.slipway.runtime.files.Sha256;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * What the masters and a registry of the cluster share, so that tasks pull without a secret of their own. The registry
 * stores it in the secret {@link #SECRET} below its id.
 */
public final class RegistryKey {
    /** The secret, with {@code {"key":"...","addresses":["HOST:PORT"]}}. */
    public static final String SECRET = "task-logins";

    /** The user of tasks is this, followed by the top-level name of their path. */
    public static final String USER_PREFIX = "tasks/";

    private static final String HMAC = "HmacSHA256";

    private RegistryKey() {}

    /** Returns the password of the tasks' user. Only the registry with this key accepts it. */
    public static String password(String key, String user) {
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(new SecretKeySpec(Sha256.bytes(key), HMAC));
            return HexFormat.of().formatHex(mac.doFinal(user.getBytes(StandardCharsets.UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has " + HMAC, e);
        }
    }
}
