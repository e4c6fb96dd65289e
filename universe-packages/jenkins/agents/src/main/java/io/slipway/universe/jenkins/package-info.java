/**
 * The agent pool: polls the queues of Jenkins controllers, and runs build agents as tasks of the cluster while builds
 * need them. {@link io.slipway.universe.jenkins.JenkinsAgents} is the program.
 */
@NullMarked
package io.slipway.universe.jenkins;

import org.jspecify.annotations.NullMarked;
