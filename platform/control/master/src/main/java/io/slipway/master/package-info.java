/**
 * The master: registers agents and frameworks, offers resources, and forwards tasks and their status updates.
 *
 * <p>{@link io.slipway.master.Master} is the shell, {@code MasterCore} makes the decisions, and the packages below
 * have the state. The state in {@code journal} is durable. All other state exists only while the master leads, and is
 * rebuilt when agents and frameworks reregister.
 *
 * @see <a href="https://mesos.apache.org/documentation/latest/architecture/">Mesos: architecture</a>
 */
@NullMarked
package io.slipway.master;

import org.jspecify.annotations.NullMarked;
