/** Scheduled jobs: runs programs by schedule, on request and after other jobs, with the API of Metronome. */
@NullMarked
package io.slipway.jobs;

import org.jspecify.annotations.NullMarked;
