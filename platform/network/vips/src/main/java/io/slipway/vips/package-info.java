/** Virtual IPs: one address and port for all tasks of a service, on every node. */
@NullMarked
package io.slipway.vips;

import org.jspecify.annotations.NullMarked;
