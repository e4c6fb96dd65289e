/** Decides requests of the API. */
@NullMarked
package io.slipway.scheduler.operations;

import org.jspecify.annotations.NullMarked;
