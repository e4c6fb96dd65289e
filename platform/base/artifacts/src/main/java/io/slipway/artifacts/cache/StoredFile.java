package io.slipway.artifacts.cache;

import java.nio.file.Path;

/**
 * A file in the cache. It can be read and linked, but must never be changed.
 *
 * @param sha256 its hash in lower-case hexadecimal
 * @param size in bytes
 * @param path its path
 */
public record StoredFile(String sha256, long size, Path path) {}
