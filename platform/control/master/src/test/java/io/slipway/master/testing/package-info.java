/** Agents and frameworks that tests control. */
@NullMarked
package io.slipway.master.testing;

import org.jspecify.annotations.NullMarked;
