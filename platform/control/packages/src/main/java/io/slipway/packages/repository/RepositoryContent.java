package io.slipway.packages.repository;

import io.slipway.cosmosapi.CosmosError;
import io.slipway.cosmosapi.Repository;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The content of a repository.
 *
 * @param packages its packages; if the last read failed, those of the last successful one
 * @param locks its lock files, by the SHA-256 of their content
 * @param addresses the SHA-256 of the files that come with it, by their original URL; empty except for bundles
 * @param failure why the last read failed; null if it was successful
 */
record RepositoryContent(
        Repository repository,
        List<StoredPackage> packages,
        Map<String, byte[]> locks,
        Map<String, String> addresses,
        @Nullable CosmosError failure) {
    RepositoryContent {
        packages = List.copyOf(packages);
        locks = Map.copyOf(locks);
        addresses = Map.copyOf(addresses);
    }
}
