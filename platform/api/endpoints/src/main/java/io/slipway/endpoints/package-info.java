/** Which tasks serve which app: published by the scheduler, read by everything that routes requests. */
@NullMarked
package io.slipway.endpoints;

import org.jspecify.annotations.NullMarked;
