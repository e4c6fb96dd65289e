package io.slipway.cli.job;

import io.slipway.cli.app.JobId;
import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.Job;
import java.util.List;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Enables or disables schedules of a job. */
abstract class ScheduleSwitch extends ApiCommand {
    private final boolean enabled;

    @Parameters(paramLabel = "JOB", converter = JobId.class, description = "Id of the job.")
    private String id = "";

    @Option(names = "--schedule", paramLabel = "ID", split = ",", description = "Only these schedules.")
    private List<String> chosen = List.of();

    ScheduleSwitch(Context context, boolean enabled) {
        super(context);
        this.enabled = enabled;
    }

    @Override
    protected final void run() {
        Job before = client().jobs().get(id);
        if (before.schedules().isEmpty()) {
            throw new CommandException(
                    "job " + id + " has no schedule; set 'schedule' in its file, and run 'slipway deploy -f FILE'.");
        }
        List<String> ids = chosen.isEmpty()
                ? before.schedules().stream()
                        .filter(one -> one.get("enabled").flag(true) != enabled)
                        .map(one -> one.get("id").text(""))
                        .toList()
                : chosen;
        if (enabled && chosen.isEmpty() && before.schedules().size() > 1 && !ids.isEmpty()) {
            throw CommandException.usage("job " + id + " has several schedules, of which some may be meant to stay off."
                    + " Name those to enable, as in --schedule " + String.join(",", ids));
        }
        ids.forEach(schedule -> client().jobs().enableSchedule(id, schedule, enabled));
        Job job = client().jobs().get(id);
        if (json()) {
            terminal().json(job.json());
            return;
        }
        terminal()
                .line((enabled ? "Enabled" : "Disabled") + " the schedules "
                        + (before.schedules().size() > 1 && !ids.isEmpty() ? String.join(", ", ids) + " " : "")
                        + "of job " + id + ".");
        JobReport.nextRuns(context(), job);
    }
}
