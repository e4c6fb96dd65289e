/**
 * The cluster manager for Spark drivers: asks the Spark service for executors, and tells Spark what happens to them.
 * Its jar needs only the JDK and Spark.
 */
@NullMarked
package io.slipway.universe.sparkmanager;

import org.jspecify.annotations.NullMarked;
