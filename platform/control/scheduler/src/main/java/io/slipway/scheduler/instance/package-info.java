/**
 * Instances of apps: the state that the scheduler wants for them, the state of their tasks, and the state machine that
 * changes both. Pure.
 */
@NullMarked
package io.slipway.scheduler.instance;

import org.jspecify.annotations.NullMarked;
