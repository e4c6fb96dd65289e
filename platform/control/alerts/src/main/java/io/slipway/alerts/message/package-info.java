/** The requests to receivers, in their formats. Pure. */
@NullMarked
package io.slipway.alerts.message;

import org.jspecify.annotations.NullMarked;
