/** The services of apps at the front door: {@code /service/NAME/...}. */
@NullMarked
package io.slipway.routing;

import org.jspecify.annotations.NullMarked;
