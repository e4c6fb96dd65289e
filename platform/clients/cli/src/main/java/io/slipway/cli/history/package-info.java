/** {@code slipway history}: the last 24 hours in a terminal. */
@NullMarked
package io.slipway.cli.history;

import org.jspecify.annotations.NullMarked;
