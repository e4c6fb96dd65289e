/**
 * Operations that an operator or a plan runs on a node of a stateful service, such as a repair or a snapshot.
 */
@NullMarked
package io.slipway.universe.discovery.operation;

import org.jspecify.annotations.NullMarked;
