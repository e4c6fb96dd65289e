/** {@code slipway volume}. */
@NullMarked
package io.slipway.cli.volume;

import org.jspecify.annotations.NullMarked;
