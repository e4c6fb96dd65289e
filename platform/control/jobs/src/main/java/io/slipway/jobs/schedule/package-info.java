/** When jobs run: cron expressions, time zones, missed runs and overlapping runs. Pure, without IO. */
@NullMarked
package io.slipway.jobs.schedule;

import org.jspecify.annotations.NullMarked;
