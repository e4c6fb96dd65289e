/** Health: the checks that agents run, and what their results mean for a deployment. Pure. */
@NullMarked
package io.slipway.scheduler.health;

import org.jspecify.annotations.NullMarked;
