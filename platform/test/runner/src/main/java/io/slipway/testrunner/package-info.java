/** Selects the tests for {@code ./slipway test}, runs them in several processes and counts the results. */
@NullMarked
package io.slipway.testrunner;

import org.jspecify.annotations.NullMarked;
