/** Turns snapshots of the scheduler, the master and the jobs into rows. */
@NullMarked
package io.slipway.overview.rows;

import org.jspecify.annotations.NullMarked;
