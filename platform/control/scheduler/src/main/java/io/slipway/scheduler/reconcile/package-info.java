/** The reconcile loop: moves apps and deployments from the current to the wanted state. */
@NullMarked
package io.slipway.scheduler.reconcile;

import org.jspecify.annotations.NullMarked;
