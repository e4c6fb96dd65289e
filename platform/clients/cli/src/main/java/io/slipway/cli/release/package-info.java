/** {@code slipway release}. */
@NullMarked
package io.slipway.cli.release;

import org.jspecify.annotations.NullMarked;
