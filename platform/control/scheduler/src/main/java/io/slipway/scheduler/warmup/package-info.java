/** Decides when new instances without health checks can take the place of old ones. */
@NullMarked
package io.slipway.scheduler.warmup;

import org.jspecify.annotations.NullMarked;
