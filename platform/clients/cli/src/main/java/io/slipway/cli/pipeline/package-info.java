/** {@code slipway pipeline}: loads files into the time-series pipeline, and exports its points. */
@NullMarked
package io.slipway.cli.pipeline;

import org.jspecify.annotations.NullMarked;
