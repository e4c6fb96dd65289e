/** Connects virtual IPs to masters and agents. */
@NullMarked
package io.slipway.node.vips;

import org.jspecify.annotations.NullMarked;
