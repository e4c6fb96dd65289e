/** Receivers, silences, and what each receiver has to be told. Pure. */
@NullMarked
package io.slipway.alerts.state;

import org.jspecify.annotations.NullMarked;
