/** Writes and reads records for the commands {@code topic produce} and {@code topic consume}. */
@NullMarked
package io.slipway.universe.kafka.console;

import org.jspecify.annotations.NullMarked;
