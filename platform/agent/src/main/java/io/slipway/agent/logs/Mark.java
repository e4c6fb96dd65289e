package io.slipway.agent.logs;

import java.time.Instant;

/**
 * The bytes of a stream from the mark before up to {@code end} were written at {@code time}.
 *
 * @param approximate whether they may be much older, because nobody watched the file
 */
public record Mark(long end, Instant time, boolean approximate) {}
