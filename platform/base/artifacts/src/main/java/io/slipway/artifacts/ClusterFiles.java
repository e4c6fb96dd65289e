package io.slipway.artifacts;

import io.slipway.artifacts.cache.ArtifactCache;
import io.slipway.artifacts.cache.StoredFile;
import io.slipway.artifacts.transfer.ArtifactException;
import io.slipway.artifacts.transfer.ArtifactException.Code;
import io.slipway.artifacts.transfer.Cancellation;
import io.slipway.artifacts.transfer.TransferMeter;
import io.slipway.artifacts.web.Parts;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Files of imported bundles, which the masters serve by their SHA-256. They are used before the original source, so a
 * cluster without internet access needs nothing else. Used by one job.
 */
final class ClusterFiles {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterFiles.class);

    private final ArtifactCache cache;
    private final Parts parts;
    private final @Nullable URI base;
    private final @Nullable String token;

    private ClusterFiles(ArtifactCache cache, Parts parts, @Nullable URI base, @Nullable String token) {
        this.cache = cache;
        this.parts = parts;
        this.base = base;
        this.token = token;
    }

    /** The masters of the cluster that a task belongs to. */
    static ClusterFiles of(FetchRequest request, ArtifactCache cache, Parts parts) {
        URI locks = request.locks();
        return new ClusterFiles(cache, parts, locks == null ? null : locks.resolve("../files/"), request.token());
    }

    /** Without a cluster. */
    static ClusterFiles none(ArtifactCache cache, Parts parts) {
        return new ClusterFiles(cache, parts, null, null);
    }

    /**
     * Brings a file into the cache, if the masters have it. Only for the holder of a lock of the cache.
     *
     * @param what its name, for messages
     */
    Optional<StoredFile> find(String sha256, String what, TransferMeter meter, Cancellation cancellation) {
        URI from = base;
        if (from == null) {
            return Optional.empty();
        }
        String key = "bundle " + sha256;
        return cache.holding(key, cancellation, () -> {
            Path partial = cache.partial(key);
            try {
                if (!parts.get(from.resolve(sha256), token, partial, meter, cancellation)) {
                    return Optional.empty();
                }
                return Optional.of(cache.adopt(partial, sha256, what));
            } catch (ArtifactException e) {
                if (e.code() != Code.UNREACHABLE && e.code() != Code.CHECKSUM_MISMATCH) {
                    throw e;
                }
                LOG.warn("{}; trying the original source of {}", e.getMessage(), what);
                return Optional.empty();
            }
        });
    }
}
