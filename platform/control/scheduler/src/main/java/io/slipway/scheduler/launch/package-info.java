/**
 * Launching instances: the launch queue, the back-off of failing apps, plans that match offers with waiting instances,
 * and the tasks of instances.
 */
@NullMarked
package io.slipway.scheduler.launch;

import org.jspecify.annotations.NullMarked;
