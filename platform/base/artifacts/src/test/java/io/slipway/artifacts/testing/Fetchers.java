package io.slipway.artifacts.testing;

import io.slipway.artifacts.Fetcher;
import io.slipway.artifacts.FetcherConfig;
import io.slipway.artifacts.archive.ArchiveLimits;
import io.slipway.artifacts.cache.CacheLimits;
import io.slipway.artifacts.maven.MavenConfig;
import io.slipway.artifacts.web.DownloadLimits;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.time.Clock;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Creates fetchers for tests. */
public final class Fetchers {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private Fetchers() {}

    public static Fetcher at(Path cache) {
        return at(cache, null, null);
    }

    public static Fetcher at(Path cache, @Nullable Path bundled, @Nullable Path settings) {
        return open(cache, bundled, settings, threeQuickAttempts(TIMEOUT));
    }

    /** Gives up after half a second of silence, which a busy machine can cause too. */
    public static Fetcher impatientAt(Path cache) {
        return open(cache, null, null, threeQuickAttempts(Duration.ofMillis(500)));
    }

    private static DownloadLimits threeQuickAttempts(Duration silence) {
        return new DownloadLimits(TIMEOUT, silence, 3, Duration.ofMillis(20));
    }

    /** With the default limits. */
    public static Fetcher patientAt(Path cache) {
        return open(cache, null, null, DownloadLimits.DEFAULT);
    }

    private static Fetcher open(Path cache, @Nullable Path bundled, @Nullable Path settings, DownloadLimits limits) {
        MavenConfig maven = new MavenConfig(cache.resolve("maven"), bundled, settings, null, null, TIMEOUT, TIMEOUT);
        return Fetcher.open(
                new FetcherConfig(cache, maven, limits, ArchiveLimits.DEFAULT, CacheLimits.DEFAULT, 4),
                Clock.system(),
                Ids.secure());
    }
}
