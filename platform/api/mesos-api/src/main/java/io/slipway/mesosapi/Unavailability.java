package io.slipway.mesosapi;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * When an agent will be down for maintenance.
 *
 * @param duration null if its end is not known
 */
public record Unavailability(Instant start, @Nullable Duration duration) {}
