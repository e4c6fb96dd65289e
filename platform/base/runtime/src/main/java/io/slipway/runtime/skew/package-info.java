/** Rules for times that a wrong clock may have stored. They read no clock, so pure packages can use them. */
@NullMarked
package io.slipway.runtime.skew;

import org.jspecify.annotations.NullMarked;
