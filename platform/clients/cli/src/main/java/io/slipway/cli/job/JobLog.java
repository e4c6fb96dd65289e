package io.slipway.cli.job;

import io.slipway.cli.app.LogOptions;
import io.slipway.cli.app.LogTail;
import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.Job;
import io.slipway.client.JobRun;
import io.slipway.client.json.Json;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows the output of a run. */
@Command(
        name = "log",
        aliases = "logs",
        description = "Shows the output of a run. Agents keep it for a while after the end.",
        footer = {
            "%nExamples:",
            "  slipway job log report                           of the latest run",
            "  slipway job log report nightly-202606010030      of this run",
            "  slipway job log report -f --stderr"
        })
final class JobLog extends ApiCommand {
    @Parameters(index = "0", paramLabel = "JOB", description = "Id of the job.")
    private String id = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "RUN",
            description = "Id of the run. Default: the latest one that has started.")
    private @Nullable String run;

    @Option(names = "--stderr", description = "Show standard error instead of standard output.")
    private boolean stderr;

    @Mixin
    private LogOptions options = new LogOptions();

    JobLog(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        int lines = options.lines();
        JobRun chosen = run == null ? latest() : client().jobs().run(id, run);
        if (chosen.tasks().isEmpty()) {
            throw new CommandException(
                    "run " + chosen.id() + " of job " + id + " has no output, because it never started"
                            + (chosen.reason().isEmpty() ? "." : ": " + chosen.reason() + "."));
        }
        Json task = chosen.tasks().get(chosen.tasks().size() - 1);
        String file = task.get("sandbox").text("") + "/" + (stderr ? "stderr" : "stdout");
        LogTail tail = new LogTail(
                client(), task.get("agentId").text(""), task.get("id").text(""), () -> Optional.of(file));
        List<String> last = chosen.hasEnded() ? tail.end(lines) : tail.last(lines);
        if (json()) {
            terminal().json(Json.object().with("run", chosen.id()).with("lines", Json.texts(last)));
            return;
        }
        last.forEach(terminal()::line);
        options.follow(context(), () -> tail.newLines().forEach(terminal()::line));
    }

    private JobRun latest() {
        Job job = client().jobs().get(id);
        return job.activeRuns().stream()
                .filter(active -> !active.tasks().isEmpty())
                .reduce((one, later) -> later)
                .or(() -> job.endedRuns().stream()
                        .filter(ended -> !ended.status().equals("SKIPPED"))
                        .findFirst()
                        .map(ended -> client().jobs().run(id, ended.id())))
                .orElseThrow(() -> new CommandException(
                        "job " + id + " has not run yet; 'slipway job run " + id + "' starts it."));
    }
}
