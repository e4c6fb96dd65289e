/** Describes the tasks of drivers and executors: their files, variables and commands. */
@NullMarked
package io.slipway.universe.spark.task;

import org.jspecify.annotations.NullMarked;
