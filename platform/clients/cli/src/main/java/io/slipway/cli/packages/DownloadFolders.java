package io.slipway.cli.packages;

import io.slipway.runtime.files.UserHome;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Where commands keep downloads, and find the files of the distribution. */
public final class DownloadFolders {
    private DownloadFolders() {}

    /** The folder for downloads, unless an option sets another one. */
    public static Path cache() {
        return UserHome.of(System.getenv()).cluster().resolve("cache");
    }

    /** The distribution's folder with its own Maven artefacts; null if this is not a distribution. */
    public static @Nullable Path artefacts() {
        String dist = System.getProperty("slipway.dist");
        return dist == null ? null : Path.of(dist, "repository");
    }

    /** The distribution's own packages; null if this is not a distribution. */
    public static @Nullable Path universe() {
        String dist = System.getProperty("slipway.dist");
        return dist == null ? null : Path.of(dist, "universe");
    }
}
