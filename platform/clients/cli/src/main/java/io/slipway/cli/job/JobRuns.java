package io.slipway.cli.job;

import io.slipway.cli.app.JobId;
import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.Job;
import io.slipway.client.JobRun;
import io.slipway.client.json.Json;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists the runs of a job. */
@Command(
        name = "runs",
        aliases = "history",
        description = "Lists the runs of a job, also skipped ones: first the active ones, then the newest.",
        footer = {"%nExamples:", "  slipway job runs report", "  slipway job runs report -n 100"})
final class JobRuns extends ApiCommand {
    @Parameters(paramLabel = "JOB", converter = JobId.class, description = "Id of the job.")
    private String id = "";

    @Option(
            names = {"-n", "--limit"},
            paramLabel = "N",
            defaultValue = "20",
            description = "Number of runs. Default: ${DEFAULT-VALUE}.")
    private int limit;

    JobRuns(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        if (limit < 1) {
            throw CommandException.usage("--limit " + limit + ": expected 1 or more");
        }
        Job job = client().jobs().get(id);
        List<JobRun> runs = new ArrayList<>(job.activeRuns());
        runs.addAll(job.endedRuns());
        List<JobRun> shown = runs.subList(0, Math.min(limit, runs.size()));
        if (json()) {
            terminal().json(Json.array(shown.stream().map(JobRun::json).toList()));
        } else if (runs.isEmpty()) {
            terminal().line("Job " + id + " has not run yet. Start it with 'slipway job run " + id + "'.");
        } else {
            JobReport.runs(context(), shown);
        }
    }
}
