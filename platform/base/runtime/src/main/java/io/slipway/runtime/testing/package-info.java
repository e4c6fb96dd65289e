/**
 * Simulated time and event loops for tests: everything runs on the caller's thread, in an order that the test controls.
 */
@NullMarked
package io.slipway.runtime.testing;

import org.jspecify.annotations.NullMarked;
