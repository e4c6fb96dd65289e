/** The HTTP endpoints of all programs, and the protection against requests of other websites. */
@NullMarked
package io.slipway.pipeline.timeseries.http;

import org.jspecify.annotations.NullMarked;
