/** Tests for all implementations of the log, and a component for them. */
@NullMarked
package io.slipway.replication.testing;

import org.jspecify.annotations.NullMarked;
