/** The commands below {@code slipway backup}. */
@NullMarked
package io.slipway.cli.backup;

import org.jspecify.annotations.NullMarked;
