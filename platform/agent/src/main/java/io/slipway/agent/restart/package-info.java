/** Restarts tasks of apps while the agent has no master. */
@NullMarked
package io.slipway.agent.restart;

import org.jspecify.annotations.NullMarked;
