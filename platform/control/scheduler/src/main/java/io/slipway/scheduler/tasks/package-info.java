/** Running tasks: status updates, kills, task reconciliation, and agents that are drained or removed. */
@NullMarked
package io.slipway.scheduler.tasks;

import org.jspecify.annotations.NullMarked;
