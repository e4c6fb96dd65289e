package io.slipway.cli.job;

import io.slipway.cli.app.JobId;
import io.slipway.cli.app.OutputOptions;
import io.slipway.cli.app.OutputView;
import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.Job;
import io.slipway.client.JobRun;
import io.slipway.client.Logs;
import io.slipway.client.json.Json;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Shows the output of a run. */
@Command(
        name = "log",
        aliases = "logs",
        description = {
            "Shows the output of a run. Agents keep it for a while after the end.",
            "--since, --until and --grep search all runs, or all attempts of the given one."
        },
        footer = {
            "%nExamples:",
            "  slipway job log report                           of the latest run",
            "  slipway job log report nightly-202606010030      of this run",
            "  slipway job log report -f --stderr",
            "  slipway job log report --since 7d --grep ERROR"
        })
final class JobLog extends ApiCommand {
    @Parameters(index = "0", paramLabel = "JOB", converter = JobId.class, description = "Id of the job.")
    private String id = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "RUN",
            description = "Id of the run. Default: the latest one that has started.")
    private @Nullable String run;

    @Mixin
    private OutputOptions options = new OutputOptions();

    JobLog(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        OutputView view = new OutputView(context(), client(), options, 50);
        if (options.searches()) {
            view.search(
                    Logs.Search.ofJob(id).with("task", run == null ? "" : id + "_" + run + "."),
                    json(),
                    () -> client().jobs().get(id));
            return;
        }
        JobRun chosen = run == null ? latest() : client().jobs().run(id, run);
        if (chosen.tasks().isEmpty()) {
            throw new CommandException(
                    "run " + chosen.id() + " of job " + id + " has no output, because it never started"
                            + (chosen.reason().isEmpty() ? "." : ": " + chosen.reason() + "."));
        }
        Json task = chosen.tasks().get(chosen.tasks().size() - 1);
        OutputView.Source source = new OutputView.Source(
                task.get("agentId").text(""),
                task.get("id").text(""),
                task.get("sandbox").text(""),
                chosen.hasEnded());
        if (json()) {
            terminal().json(view.json(Json.object().with("run", chosen.id()), source));
        } else {
            view.show(List.of(source), List::of);
        }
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
