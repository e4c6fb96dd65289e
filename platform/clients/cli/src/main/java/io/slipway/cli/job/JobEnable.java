package io.slipway.cli.job;

import io.slipway.cli.connection.Context;
import picocli.CommandLine.Command;

/** Enables the schedules of a job. */
@Command(
        name = "enable",
        aliases = "resume",
        description = {
            "Enables the schedules of a job. Runs that were due while they were disabled are left out.",
            "If it has several, name them with --schedule."
        },
        footer = {"%nExamples:", "  slipway job enable report"})
final class JobEnable extends ScheduleSwitch {
    JobEnable(Context context) {
        super(context, true);
    }
}
