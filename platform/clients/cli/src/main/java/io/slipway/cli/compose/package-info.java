/** The options for Compose files, and {@code slipway import}. */
@NullMarked
package io.slipway.cli.compose;

import org.jspecify.annotations.NullMarked;
