/** Compares jobs on the cluster with the same jobs on Spark standalone. */
@NullMarked
package io.slipway.universe.sparkmanager.benchmark;

import org.jspecify.annotations.NullMarked;
