/** The Spark service: a framework of the cluster that runs drivers and executors. */
@NullMarked
package io.slipway.universe.spark;

import org.jspecify.annotations.NullMarked;
