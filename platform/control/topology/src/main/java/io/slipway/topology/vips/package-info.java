/** Connects virtual IPs to masters and agents. */
@NullMarked
package io.slipway.topology.vips;

import org.jspecify.annotations.NullMarked;
