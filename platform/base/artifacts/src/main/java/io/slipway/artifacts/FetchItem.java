package io.slipway.artifacts;

import org.jspecify.annotations.Nullable;

/**
 * A file, archive or class path to fetch into a sandbox.
 *
 * @param uri {@code http:}, {@code https:}, {@code file:}, an absolute path, or {@code mvn:} ({@link
 *     io.slipway.artifacts.maven.MavenUri})
 * @param executable set the execute bit, and do not unpack
 * @param extract unpack it if it is an archive ({@link io.slipway.artifacts.archive.Archives})
 * @param cache keep an http(s) file for other tasks; files with {@code sha256} and those of {@code mvn:} are always
 *     kept
 * @param outputFile path in the sandbox: of the file, or for {@code mvn:} of the folder with the jars; null for the
 *     last part of the address, or for {@code mvn:} the sandbox itself. Archives are unpacked into the folder of this
 *     file
 * @param sha256 expected SHA-256 in hexadecimal; null if unknown; not for {@code mvn:}, which has locks
 */
public record FetchItem(
        String uri,
        boolean executable,
        boolean extract,
        boolean cache,
        @Nullable String outputFile,
        @Nullable String sha256) {
    /** An item with Marathon's defaults: unpacked, not executable, not cached. */
    public static FetchItem of(String uri) {
        return new FetchItem(uri, false, true, false, null, null);
    }

    /** Whether it is a local file. */
    public boolean local() {
        return uri.startsWith("/") || uri.regionMatches(true, 0, "file:", 0, 5);
    }
}
