/**
 * Simulates a whole cluster on one thread: the real master (and scheduler) on simulated time, scripted agents and
 * frameworks, a network with delays, repetitions and interruptions, a log that loses unflushed data, and invariants
 * that are checked after every event.
 *
 * <p>The seed determines all events. A seed that fails becomes a test.
 */
@NullMarked
package io.slipway.simulation;

import org.jspecify.annotations.NullMarked;
