/**
 * Resource quantities and their arithmetic: scalars in integer thousandths, port ranges, sets, and reservations for
 * roles. Pure values; uses no other module.
 */
@NullMarked
package io.slipway.resources;

import org.jspecify.annotations.NullMarked;
