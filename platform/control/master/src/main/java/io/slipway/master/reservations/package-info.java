/** The rules of operations that reserve resources and create volumes. Pure. */
@NullMarked
package io.slipway.master.reservations;

import org.jspecify.annotations.NullMarked;
