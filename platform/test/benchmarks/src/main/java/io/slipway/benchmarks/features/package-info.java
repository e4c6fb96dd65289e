/** The benchmark that times each feature through each interface: commands, routes, the Java client and the web UI. */
@NullMarked
package io.slipway.benchmarks.features;

import org.jspecify.annotations.NullMarked;
