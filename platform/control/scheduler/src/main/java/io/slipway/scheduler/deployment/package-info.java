/** Deployments: planning them, conflicts, rollbacks, and how many instances each step starts and stops. Pure. */
@NullMarked
package io.slipway.scheduler.deployment;

import org.jspecify.annotations.NullMarked;
