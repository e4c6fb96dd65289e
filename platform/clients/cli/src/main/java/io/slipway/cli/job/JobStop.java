package io.slipway.cli.job;

import io.slipway.cli.app.JobId;
import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.JobRun;
import io.slipway.client.json.Json;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Stops runs. */
@Command(
        name = "stop",
        aliases = "kill",
        description = "Stops active runs of a job. Its schedules continue; see 'slipway job disable'.",
        footer = {
            "%nExamples:",
            "  slipway job stop report                          all active runs",
            "  slipway job stop report nightly-202606010030     only this one"
        })
final class JobStop extends ApiCommand {
    @Parameters(index = "0", paramLabel = "JOB", converter = JobId.class, description = "Id of the job.")
    private String id = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "RUN",
            description = "Id of the run. Default: all active runs.")
    private @Nullable String run;

    JobStop(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        // The last of a queue first: otherwise each stop would start the next run.
        List<String> runs = run != null
                ? List.of(run)
                : client().jobs().get(id).activeRuns().stream()
                        .sorted(Comparator.comparing(JobRun::createdAt)
                                .thenComparing(JobRun::id)
                                .reversed())
                        .map(JobRun::id)
                        .toList();
        if (runs.isEmpty()) {
            throw new CommandException("job " + id + " has no active run.");
        }
        List<JobRun> stopped =
                runs.stream().map(one -> client().jobs().stop(id, one)).toList();
        if (json()) {
            terminal().json(Json.array(stopped.stream().map(JobRun::json).toList()));
        } else {
            stopped.forEach(one -> terminal().line("Stopping run " + one.id() + " of job " + id + "."));
        }
    }
}
