/** A day of services, builds and Spark on simulated machines, through the real master, scheduler and lender. */
@NullMarked
package io.slipway.benchmarks.day;

import org.jspecify.annotations.NullMarked;
