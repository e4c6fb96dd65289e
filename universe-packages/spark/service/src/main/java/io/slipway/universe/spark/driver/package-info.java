/** Submitted drivers, which run on the cluster and are restarted on request. Pure decision code without IO. */
@NullMarked
package io.slipway.universe.spark.driver;

import org.jspecify.annotations.NullMarked;
