package io.slipway.cli.job;

import io.slipway.cli.app.JobId;
import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.Job;
import io.slipway.client.json.Json;
import picocli.CommandLine.Parameters;

/** Enables or disables all schedules of a job. */
abstract class ScheduleSwitch extends ApiCommand {
    private final boolean enabled;

    @Parameters(paramLabel = "JOB", converter = JobId.class, description = "Id of the job.")
    private String id = "";

    ScheduleSwitch(Context context, boolean enabled) {
        super(context);
        this.enabled = enabled;
    }

    @Override
    protected final void run() {
        Job before = client().jobs().get(id);
        if (before.schedules().isEmpty()) {
            throw new CommandException(
                    "job " + id + " has no schedule; add one with 'slipway job update " + id + " --cron ...'.");
        }
        for (Json schedule : before.schedules()) {
            client().jobs().updateSchedule(id, schedule.with("enabled", enabled));
        }
        Job job = client().jobs().get(id);
        if (json()) {
            terminal().json(job.json());
            return;
        }
        terminal().line((enabled ? "Enabled" : "Disabled") + " the schedules of job " + id + ".");
        JobReport.nextRuns(context(), job);
    }
}
