package io.slipway.testing;

import java.nio.file.Path;

/**
 * Folders below {@code $HOME}, where {@link Need} and {@code .ci/install} have them. Java's {@code user.home} comes
 * from the user database, and is another folder in the containers of some CI systems.
 */
public final class UserCache {
    private UserCache() {}

    /** Returns a path below {@code $HOME/.cache}, such as {@code sops/bin}. */
    public static Path installed(String path) {
        return Path.of(System.getenv().getOrDefault("HOME", System.getProperty("user.home")), ".cache", path);
    }

    /** Returns a folder for what tests build and keep between runs. It follows {@code XDG_CACHE_HOME}. */
    public static Path built(String name) {
        String named = System.getenv().getOrDefault("XDG_CACHE_HOME", "");
        return (named.isEmpty() ? installed("slipway") : Path.of(named, "slipway"))
                .toAbsolutePath()
                .resolve(name);
    }
}
