/** All jobs with their schedules, runs and history, and the records in the log that change them. */
@NullMarked
package io.slipway.jobs.state;

import org.jspecify.annotations.NullMarked;
