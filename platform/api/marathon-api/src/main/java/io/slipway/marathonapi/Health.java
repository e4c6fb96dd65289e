package io.slipway.marathonapi;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The state of one health check of one instance. */
public record Health(
        boolean alive,
        int consecutiveFailures,
        @Nullable Instant firstSuccess,
        @Nullable Instant lastSuccess,
        @Nullable Instant lastFailure,
        @Nullable String lastFailureCause,
        String instanceId) {}
