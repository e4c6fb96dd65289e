package io.slipway.marathonapi;

import org.jspecify.annotations.Nullable;

/**
 * How much more than its request a task may use.
 *
 * @param cpus CPUs; null for the request itself, infinity for no limit
 * @param mem MiB of memory; null and infinity mean the same
 */
public record ResourceLimits(
        @Nullable Double cpus, @Nullable Double mem) {}
