/** The Spark applications and their executors: what each wants, has and may get. Pure decision code without IO. */
@NullMarked
package io.slipway.universe.spark.application;

import org.jspecify.annotations.NullMarked;
