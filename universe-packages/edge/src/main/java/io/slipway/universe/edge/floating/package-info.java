/** The floating address: one instance has it, by VRRP, and hands it over before it stops. */
@NullMarked
package io.slipway.universe.edge.floating;

import org.jspecify.annotations.NullMarked;
