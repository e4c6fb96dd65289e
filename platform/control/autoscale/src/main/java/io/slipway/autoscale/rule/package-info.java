/** The rules of autoscaling, as pure functions. */
@NullMarked
package io.slipway.autoscale.rule;

import org.jspecify.annotations.NullMarked;
