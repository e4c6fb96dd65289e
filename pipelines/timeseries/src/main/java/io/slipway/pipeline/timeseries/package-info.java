/** The main classes. */
@NullMarked
package io.slipway.pipeline.timeseries;

import org.jspecify.annotations.NullMarked;
