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
import java.io.File;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Creates a job. */
@Command(
        name = "add",
        description = "Creates a job, with its schedules.",
        footer = {
            "%nExamples:",
            "  slipway job add report --cmd 'echo hello' --cron '30 2 * * *' --timezone Europe/Berlin",
            "  slipway job add report --cmd 'echo hello'      run it only with 'slipway job run'",
            "  slipway job add report.json"
        })
final class JobAdd extends ApiCommand {
    @Parameters(
            paramLabel = "JOB|FILE",
            arity = "0..1",
            description = "Id of the job, such as reports.daily, or the file with its definition and id.")
    private @Nullable String argument;

    @Mixin
    private JobOptions options = new JobOptions();

    @Mixin
    private StrictOption strict = new StrictOption();

    JobAdd(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        String file = argument != null && !options.hasProgram() && isFile(argument) ? argument : null;
        String id = argument == null || file != null ? null : JobId.of(argument);
        Definition given = file == null ? options.definition(context()) : Definition.read(context(), file);
        Definition written = given == null ? null : SubmissionCheck.adding(given, Kind.JOB);
        if (written == null && id == null) {
            throw CommandException.usage("give the id of the job and its command, or a definition with -f FILE.");
        }
        Json base = written == null ? Json.object() : written.json();
        Json definition = options.applied(id == null ? base : base.with("id", id));
        Job job = JobOptions.sent(written, () -> strict.of(client()).jobs().create(definition));
        if (json()) {
            terminal().json(job.json());
            return;
        }
        terminal().line("Created job " + job.id() + ".");
        JobReport.nextRuns(context(), job);
    }

    private static boolean isFile(String word) {
        return word.matches("-|.*\\.(json|ya?ml)") || new File(word).isFile();
    }
}
