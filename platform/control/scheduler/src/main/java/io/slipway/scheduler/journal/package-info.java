/** The records of the scheduler's log, and how they are encoded. */
@NullMarked
package io.slipway.scheduler.journal;

import org.jspecify.annotations.NullMarked;
