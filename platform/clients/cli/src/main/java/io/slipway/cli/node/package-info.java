/** {@code slipway node}. */
@NullMarked
package io.slipway.cli.node;

import org.jspecify.annotations.NullMarked;
