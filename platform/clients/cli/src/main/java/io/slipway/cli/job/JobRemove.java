package io.slipway.cli.job;

import io.slipway.cli.app.JobId;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.json.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Removes a job. */
@Command(
        name = "remove",
        aliases = "rm",
        description = "Removes a job with its schedules and history.",
        footer = {"%nExamples:", "  slipway job remove report", "  slipway job remove report --stop-runs"})
final class JobRemove extends ApiCommand {
    @Parameters(paramLabel = "JOB", converter = JobId.class, description = "Id of the job.")
    private String id = "";

    @Option(
            names = {"--stop-runs", "--force"},
            description = "Stop active runs. Without this option they prevent the removal.")
    private boolean stopRuns;

    JobRemove(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        client().jobs().remove(id, stopRuns);
        if (json()) {
            terminal().json(Json.object().with("removed", id));
        } else {
            terminal().line("Removed job " + id + ".");
        }
    }
}
