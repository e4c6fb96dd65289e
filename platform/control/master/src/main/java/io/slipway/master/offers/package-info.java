/** The offers that frameworks have not answered yet. */
@NullMarked
package io.slipway.master.offers;

import org.jspecify.annotations.NullMarked;
