/** The commands for virtual IPs. */
@NullMarked
package io.slipway.cli.vip;

import org.jspecify.annotations.NullMarked;
