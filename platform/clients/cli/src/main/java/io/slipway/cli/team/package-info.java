/** The commands for teams. */
@NullMarked
package io.slipway.cli.team;

import org.jspecify.annotations.NullMarked;
