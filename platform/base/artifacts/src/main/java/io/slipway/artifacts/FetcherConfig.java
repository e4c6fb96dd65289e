package io.slipway.artifacts;

import io.slipway.artifacts.archive.ArchiveLimits;
import io.slipway.artifacts.cache.CacheLimits;
import io.slipway.artifacts.maven.MavenConfig;
import io.slipway.artifacts.web.DownloadLimits;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of a fetcher.
 *
 * @param cache the folder of the cache
 * @param maven the Maven repositories
 * @param downloads time-outs and retries
 * @param archives limits for unpacked archives
 * @param limits limits of the cache
 * @param parallel the number of parallel downloads for one class path
 */
public record FetcherConfig(
        Path cache,
        MavenConfig maven,
        DownloadLimits downloads,
        ArchiveLimits archives,
        CacheLimits limits,
        int parallel) {
    /** Validates. */
    public FetcherConfig {
        if (parallel < 1) {
            throw new IllegalArgumentException("parallel " + parallel + ", expected at least 1");
        }
    }

    /**
     * The defaults: the resolver's own folder in the cache, the Maven settings of this process's user, 6 parallel
     * downloads.
     *
     * @param cache the folder of the cache
     * @param bundled the distribution's {@code repository/}; null if there is none
     */
    public static FetcherConfig of(Path cache, @Nullable Path bundled) {
        Map<String, String> environment = System.getenv();
        Path home = Path.of(System.getProperty("user.home"));
        return new FetcherConfig(
                cache,
                MavenConfig.ofUser(cache.resolve("maven"), bundled, environment, home),
                DownloadLimits.DEFAULT,
                ArchiveLimits.DEFAULT,
                CacheLimits.DEFAULT,
                6);
    }

    /** A copy with other limits of the cache. */
    public FetcherConfig withLimits(CacheLimits other) {
        return new FetcherConfig(cache, maven, downloads, archives, other, parallel);
    }
}
