/** The event stream {@code /v2/events}: filters, replay, heartbeats. */
@NullMarked
package io.slipway.scheduler.events;

import org.jspecify.annotations.NullMarked;
