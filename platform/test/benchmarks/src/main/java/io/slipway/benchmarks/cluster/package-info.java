/** Benchmarks of complete control planes: real logs on disk, real masters and schedulers, and simulated agents. */
@NullMarked
package io.slipway.benchmarks.cluster;

import org.jspecify.annotations.NullMarked;
