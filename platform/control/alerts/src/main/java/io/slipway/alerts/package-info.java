/** Sends problems and their end to webhooks and Alertmanagers. */
@NullMarked
package io.slipway.alerts;

import org.jspecify.annotations.NullMarked;
