package io.slipway.cli.job;

import io.slipway.cli.app.JobId;
import io.slipway.cli.app.StrictOption;
import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.Job;
import io.slipway.client.json.Json;
import io.slipway.definitions.file.Definition;
import io.slipway.definitions.file.SubmissionCheck;
import io.slipway.definitions.translation.Kind;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Changes a job. */
@Command(
        name = "update",
        description = {
            "Changes a job. Active runs continue.",
            "Options change only what they name; a file replaces the whole definition with its schedules."
        },
        footer = {
            "%nExamples:",
            "  slipway job update report --cron '0 4 * * *'",
            "  slipway job update report --cmd 'echo bye' --mem 256",
            "  slipway job show report --json > report.json",
            "  slipway job update report -f report.json"
        })
final class JobUpdate extends ApiCommand {
    @Parameters(paramLabel = "JOB", converter = JobId.class, description = "Id of the job.")
    private String id = "";

    @Mixin
    private JobOptions options = new JobOptions();

    @Mixin
    private StrictOption strict = new StrictOption();

    JobUpdate(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        if (options.isEmpty()) {
            throw CommandException.usage("there is nothing to change; use options such as --cron, or -f FILE.");
        }
        Definition given = options.definition(context());
        Definition written = given == null ? null : SubmissionCheck.updating(given, Kind.JOB, id);
        Job job = written == null
                ? JobOptions.sent(
                        null, () -> strict.of(client()).jobs().edit(id, read -> options.applied(definition(read))))
                : JobOptions.sent(
                        written, () -> strict.of(client()).jobs().update(id, options.applied(written.json())));
        if (json()) {
            terminal().json(job.json());
            return;
        }
        terminal().line("Updated job " + id + ".");
        JobReport.nextRuns(context(), job);
    }

    /** The job without its runs. */
    private static Json definition(Job job) {
        Json definition = Json.object();
        for (String field :
                List.of("id", "description", "labels", "dependencies", "run", "schedules", "concurrencyPolicy")) {
            definition = definition.with(field, job.json().get(field));
        }
        return definition;
    }
}
