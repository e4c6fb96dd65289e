/** The log of decisions, as structured events. */
@NullMarked
package io.slipway.runtime.events;

import org.jspecify.annotations.NullMarked;
