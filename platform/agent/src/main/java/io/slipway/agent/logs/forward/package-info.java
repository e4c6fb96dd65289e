/** Sends the output of tasks to receivers outside the cluster. The files are the queue, so no task waits for it. */
@NullMarked
package io.slipway.agent.logs.forward;

import org.jspecify.annotations.NullMarked;
