/** Moves running instances to other nodes: off drained agents, and to repair a lost spread. */
@NullMarked
package io.slipway.scheduler.moves;

import org.jspecify.annotations.NullMarked;
