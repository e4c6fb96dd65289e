/** {@code slipway job}. */
@NullMarked
package io.slipway.cli.job;

import org.jspecify.annotations.NullMarked;
