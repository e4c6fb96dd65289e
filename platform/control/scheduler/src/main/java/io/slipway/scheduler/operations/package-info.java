/** The requests that the scheduler accepts, and how it decides them. Nothing here depends on HTTP. */
@NullMarked
package io.slipway.scheduler.operations;

import org.jspecify.annotations.NullMarked;
