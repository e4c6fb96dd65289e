package io.slipway.cli.job;

import io.slipway.cli.app.JobId;
import io.slipway.cli.command.PastTime;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.JobRun;
import io.slipway.client.json.Json;
import java.time.Instant;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Starts runs for past times of a schedule. */
@Command(
        name = "backfill",
        description = {
            "Runs a job for each past time of its schedule, one after the other.",
            "Each run gets its interval, and passes it on to the jobs that depend on this one."
        },
        footer = {
            "%nExamples:",
            "  slipway job backfill report --from 2026-06-01 --to 2026-06-08",
            "  slipway job backfill report --from 12h --schedule hourly"
        })
final class JobBackfill extends ApiCommand {
    @Parameters(paramLabel = "JOB", converter = JobId.class, description = "Id of the job.")
    private String id = "";

    @Option(
            names = "--from",
            required = true,
            paramLabel = "TIME",
            description = "Take the times after this one: 2d (ago), a date or a local time.")
    private String from = "";

    @Option(names = "--to", paramLabel = "TIME", description = "Up to and including this one. Default: now.")
    private String to = "0s";

    @Option(names = "--schedule", paramLabel = "ID", description = "Which schedule, if the job has several.")
    private String schedule = "";

    JobBackfill(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        Instant start = PastTime.parse("--from", from, now());
        Instant end = PastTime.parse("--to", to, now());
        List<Json> runs = JobOptions.sent(null, () -> client().jobs().backfill(id, schedule, start, end)).stream()
                .map(JobRun::json)
                .toList();
        if (json()) {
            terminal().json(Json.array(runs));
            return;
        }
        terminal()
                .line("Queued " + runs.size() + (runs.size() == 1 ? " run" : " runs") + " for "
                        + time(runs.get(0), "intervalStart") + " to " + time(runs.get(runs.size() - 1), "intervalEnd")
                        + ".");
        terminal().line("'slipway job runs " + id + "' shows them, 'slipway job stop " + id + "' stops all runs.");
    }

    private static Instant time(Json run, String field) {
        return Times.read(run.get(field).text("")).orElseThrow();
    }
}
