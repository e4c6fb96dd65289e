/** Offers: for which roles the scheduler needs them, why they were rejected, and which ones the master withholds. */
@NullMarked
package io.slipway.scheduler.offers;

import org.jspecify.annotations.NullMarked;
