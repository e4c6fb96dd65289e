/** Changes of instances that cannot leave the agent with their data. */
@NullMarked
package io.slipway.scheduler.inplace;

import org.jspecify.annotations.NullMarked;
