/** {@code slipway master list|add|remove} and {@code slipway backup}. */
@NullMarked
package io.slipway.cli.master;

import org.jspecify.annotations.NullMarked;
