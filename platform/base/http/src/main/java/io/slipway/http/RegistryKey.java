package io.slipway.http;

import io.slipway.runtime.files.Sha256;

/**
 * What the masters and a registry of the cluster share, so that tasks pull without a secret of their own. The registry
 * stores it in the secret {@link #SECRET} below its id.
 */
public final class RegistryKey {
    /** The secret, with {@code {"key":"...","addresses":["HOST:PORT"]}} and maybe its {@code certificate}. */
    public static final String SECRET = "task-logins";

    /** The user of tasks is this, followed by the top-level name of their path, and maybe by a slash and more. */
    public static final String USER_PREFIX = "tasks/";

    private RegistryKey() {}

    /** Returns the password of the tasks' user. Only the registry with this key accepts it. */
    public static String password(String key, String user) {
        return Sha256.keyed(key, user);
    }
}
