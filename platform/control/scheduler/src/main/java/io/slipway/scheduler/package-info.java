/**
 * The Marathon v2 scheduler: a framework that keeps apps running on the resources offered by the master.
 * {@link io.slipway.scheduler.Scheduler} is its public interface. The engine behind it connects these packages:
 *
 * <ul>
 *   <li>{@code operations}: changes by users; {@code http}, {@code events}: the API
 *   <li>{@code reconcile}: the reconcile loop; {@code deployment}: planning and rolling restarts
 *   <li>{@code launch}: the launch queue, the back-off of failing apps ({@code LaunchBackoff}), and launching tasks on
 *       offers; {@code offers}: requesting offers, and why they were rejected
 *   <li>{@code tasks}: status updates, kills and lost agents
 *   <li>{@code state}, {@code decision}, {@code journal}: the core, its decisions, and its records in the log
 *   <li>{@code snapshot}: the state for readers, and why apps, instances and deployments wait ({@code WaitReasons})
 *   <li>{@code app}, {@code group}, {@code instance}, {@code health}: the model
 * </ul>
 */
@NullMarked
package io.slipway.scheduler;

import org.jspecify.annotations.NullMarked;
