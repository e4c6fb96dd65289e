/** Usage and traffic of the last 24 hours. */
@NullMarked
package io.slipway.history;

import org.jspecify.annotations.NullMarked;
