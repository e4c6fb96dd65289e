/** What a job runs, and the JSON of jobs and schedules, as in Metronome. */
@NullMarked
package io.slipway.jobs.definition;

import org.jspecify.annotations.NullMarked;
