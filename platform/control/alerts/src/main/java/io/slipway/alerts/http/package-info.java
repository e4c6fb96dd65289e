/** The API for receivers and silences. */
@NullMarked
package io.slipway.alerts.http;

import org.jspecify.annotations.NullMarked;
