/** Decides what happens to jobs and runs: on requests, by the clock, with offers and with reports of tasks. Pure. */
@NullMarked
package io.slipway.jobs.decision;

import org.jspecify.annotations.NullMarked;
