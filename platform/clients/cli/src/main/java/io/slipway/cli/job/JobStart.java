package io.slipway.cli.job;

import io.slipway.cli.app.JobId;
import io.slipway.cli.command.CommandException;
import io.slipway.cli.command.DurationConverter;
import io.slipway.cli.command.PastTime;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.JobRun;
import io.slipway.client.json.Json;
import io.slipway.definitions.file.Definition;
import io.slipway.deploy.watch.Poller;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Starts a run. */
@Command(
        name = "run",
        aliases = "start",
        description = "Starts a run of a job now. With --wait, the exit code is 1 if it fails.",
        footer = {
            "%nExamples:",
            "  slipway job run report",
            "  slipway job run report --wait --timeout 10m",
            "  slipway job run report --from 2026-06-01 --to 2026-06-02 --env REGION=eu"
        })
final class JobStart extends ApiCommand {
    @Parameters(paramLabel = "JOB", converter = JobId.class, description = "Id of the job.")
    private String id = "";

    @Option(names = "--wait", description = "Wait until the run has ended.")
    private boolean wait;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            defaultValue = "1h",
            converter = DurationConverter.class,
            description = "How long to wait. Default: ${DEFAULT-VALUE}.")
    private Duration timeout = Duration.ofHours(1);

    @Option(
            names = "--from",
            paramLabel = "TIME",
            description = "Start of the interval that the run works on: 2d (ago), a date or a local time.")
    private @Nullable String from;

    @Option(names = "--to", paramLabel = "TIME", description = "End of that interval. Default: now.")
    private @Nullable String to;

    @Option(names = "--env", paramLabel = "NAME=VALUE", description = "Variable for this run. Repeatable.")
    private Map<String, String> env = new LinkedHashMap<>();

    JobStart(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        JobRun started = from == null && to == null && env.isEmpty()
                ? client().jobs().start(id)
                : JobOptions.sent(null, () -> client().jobs().start(id, request()));
        JobRun run = wait ? ended(started) : started;
        if (json()) {
            terminal().json(run.json());
        } else {
            terminal()
                    .line(
                            wait
                                    ? "Run " + run.id() + " succeeded."
                                    : "Started run " + run.id() + ". 'slipway job log " + id
                                            + " -f' shows its output.");
        }
    }

    private Json request() {
        Json variables = Json.object();
        for (Map.Entry<String, String> one : env.entrySet()) {
            variables = variables.with(one.getKey(), Definition.intact(one.getValue()));
        }
        Json request = Json.object().with("env", variables);
        if (from == null && to != null) {
            throw CommandException.usage("--to needs --from, the start of the interval.");
        }
        return from == null
                ? request
                : request.with("from", PastTime.parse("--from", from, now()).toString())
                        .with("to", (to == null ? now() : PastTime.parse("--to", to, now())).toString());
    }

    private JobRun ended(JobRun started) {
        String run = started.id();
        String _ = new Poller(context())
                .until(
                        "run " + run + " of job " + id,
                        timeout,
                        () -> {
                            JobRun now = client().jobs().run(id, run);
                            return now.hasEnded()
                                    ? Poller.Status.done("")
                                    : Poller.Status.pending("Run " + run + ": " + describe(now));
                        },
                        () -> "It is still " + describe(client().jobs().run(id, run)) + ".");
        JobRun ended = client().jobs().run(id, run);
        if (!ended.status().equals("SUCCESS")) {
            throw new CommandException("run " + run + " of job " + id + " failed: " + ended.reason()
                    + "; 'slipway job log " + id + " " + run + "' shows its output.");
        }
        return ended;
    }

    private static String describe(JobRun run) {
        return run.status().equals("ACTIVE")
                ? "running"
                : "waiting" + (run.reason().isEmpty() ? "" : ": " + run.reason());
    }
}
