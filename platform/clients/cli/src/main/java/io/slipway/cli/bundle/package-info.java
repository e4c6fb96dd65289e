/** {@code slipway bundle}. */
@NullMarked
package io.slipway.cli.bundle;

import org.jspecify.annotations.NullMarked;
