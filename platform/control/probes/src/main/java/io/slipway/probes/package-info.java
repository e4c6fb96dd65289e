/** Measurements for releases and autoscaling: queries to Prometheus, and commands in tasks. */
@NullMarked
package io.slipway.probes;

import org.jspecify.annotations.NullMarked;
