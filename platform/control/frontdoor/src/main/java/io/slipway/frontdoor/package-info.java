/** The front door of a master, and the small APIs and pages there that belong to no other module. */
@NullMarked
package io.slipway.frontdoor;

import org.jspecify.annotations.NullMarked;
