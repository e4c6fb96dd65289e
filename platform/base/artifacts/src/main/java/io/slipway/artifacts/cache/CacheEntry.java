package io.slipway.artifacts.cache;

import org.jspecify.annotations.Nullable;

/**
 * The cached content of an address.
 *
 * @param name the address, for people who look into the cache
 * @param sha256 the hash of the content
 * @param size the size of the content
 * @param etag the server's validator; null if there was none
 * @param lastModified the server's date; null if there was none
 */
public record CacheEntry(
        String name,
        String sha256,
        long size,
        @Nullable String etag,
        @Nullable String lastModified) {}
