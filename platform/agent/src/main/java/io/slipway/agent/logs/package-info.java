/**
 * The output of tasks as lines with times. Tasks write their files without the agent, which notes beside the sandboxes
 * when each file had which size.
 */
@NullMarked
package io.slipway.agent.logs;

import org.jspecify.annotations.NullMarked;
