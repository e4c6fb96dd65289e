/**
 * Decides which framework is offered which resources: weighted dominant resource fairness over roles and frameworks,
 * quotas, static reservations, filters and suppression. Deterministic; uses no clock, thread or IO.
 *
 * @see <a href="https://mesos.apache.org/documentation/latest/app-framework-development-guide/">Mesos: the hierarchical
 *     DRF allocator, whose behaviour this follows</a>
 */
@NullMarked
package io.slipway.allocator;

import org.jspecify.annotations.NullMarked;
