/** Apps and pods that run once on every node that they match. */
@NullMarked
package io.slipway.scheduler.everynode;

import org.jspecify.annotations.NullMarked;
