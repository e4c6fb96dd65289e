package io.slipway.cli.job;

import io.slipway.cli.connection.Context;
import picocli.CommandLine.Command;

/** Disables the schedules of a job. */
@Command(
        name = "disable",
        aliases = "pause",
        description = "Disables the schedules of a job. Active runs continue, and 'slipway job run' still works.",
        footer = {"%nExamples:", "  slipway job disable report"})
final class JobDisable extends ScheduleSwitch {
    JobDisable(Context context) {
        super(context, false);
    }
}
