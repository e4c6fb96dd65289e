/**
 * Decides where instances run: a pure function from their requirements, the offers and the present instances to the
 * resources to use, or to all violated rules as data and messages.
 */
@NullMarked
package io.slipway.placement;

import org.jspecify.annotations.NullMarked;
