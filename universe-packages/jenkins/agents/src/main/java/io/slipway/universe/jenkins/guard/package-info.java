/** Runs inside the JVMs of agents that are limited to one build. */
@NullMarked
package io.slipway.universe.jenkins.guard;

import org.jspecify.annotations.NullMarked;
