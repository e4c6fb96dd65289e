/**
 * What a package needs to run tasks of its own: the loop of offers, durable state, and a view of the cluster that
 * explains why a task has to wait.
 */
@NullMarked
package io.slipway.universe.framework;

import org.jspecify.annotations.NullMarked;
