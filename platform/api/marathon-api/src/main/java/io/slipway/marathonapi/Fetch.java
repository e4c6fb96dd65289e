package io.slipway.marathonapi;

import org.jspecify.annotations.Nullable;

/**
 * A file that is fetched into the sandbox before a task starts.
 *
 * @param uri {@code http:}, {@code https:}, {@code file:}, an absolute path or {@code mvn:group:artifact:version}
 * @param extract whether archives are unpacked
 * @param executable whether the file is made executable
 * @param cache whether the agent keeps a copy
 * @param destPath path in the sandbox; null for the name of the file
 * @param sha256 expected SHA-256 in hexadecimal; an extension of Slipway
 */
public record Fetch(
        String uri,
        boolean extract,
        boolean executable,
        boolean cache,
        @Nullable String destPath,
        @Nullable String sha256) {}
