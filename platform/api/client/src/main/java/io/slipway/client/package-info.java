/** A typed client for the front door: apps, deployments, tasks, events, packages, agents, files and more. */
@NullMarked
package io.slipway.client;

import org.jspecify.annotations.NullMarked;
