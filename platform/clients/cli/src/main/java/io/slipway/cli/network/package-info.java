/** The commands for the container network and for closed teams. */
@NullMarked
package io.slipway.cli.network;

import org.jspecify.annotations.NullMarked;
