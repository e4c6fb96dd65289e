/** From the labels of apps to routes. Pure. */
@NullMarked
package io.slipway.universe.edge.route;

import org.jspecify.annotations.NullMarked;
