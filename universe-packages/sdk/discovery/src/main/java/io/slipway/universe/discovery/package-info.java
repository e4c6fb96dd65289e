/** Finds the endpoints of other apps, for programs that run as tasks. */
@NullMarked
package io.slipway.universe.discovery;

import org.jspecify.annotations.NullMarked;
