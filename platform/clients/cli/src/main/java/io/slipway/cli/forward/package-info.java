/** {@code slipway port-forward}. */
@NullMarked
package io.slipway.cli.forward;

import org.jspecify.annotations.NullMarked;
