package io.slipway.cli.job;

import io.slipway.cli.app.JobId;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.Job;
import io.slipway.client.JobRun;
import io.slipway.client.json.Json;
import io.slipway.runtime.text.Format;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Shows a job. */
@Command(
        name = "show",
        aliases = "status",
        description = "Shows a job: what it runs, its next runs and its latest ones.",
        footer = {"%nExamples:", "  slipway job show report", "  slipway job show report --json"})
final class JobShow extends ApiCommand {
    private static final int RUNS = 10;

    @Parameters(paramLabel = "JOB", converter = JobId.class, description = "Id of the job.")
    private String id = "";

    JobShow(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        Job job = client().jobs().get(id);
        if (json()) {
            terminal().json(job.json());
            return;
        }
        Json run = job.json().get("run");
        String command = run.get("cmd").text(String.join(" ", run.get("args").texts()));
        String description = job.json().get("description").text("");
        terminal().line("Job " + job.id() + (description.isEmpty() ? "" : ": " + description));
        terminal().line("  runs  " + command);
        terminal()
                .line("  with  " + Format.decimal(run.get("cpus").decimal(0)) + " CPUs, "
                        + Format.mebibytes(run.get("mem").decimal(0))
                        + run.get("priority")
                                .number()
                                .map(level -> ", priority " + level)
                                .orElse(""));
        job.json()
                .get("dependencies")
                .items()
                .forEach(parent -> terminal().line("  after " + parent.get("id").text("")));
        job.json()
                .get("missingDependencies")
                .items()
                .forEach(parent -> terminal().line("  waits for " + parent.text("") + ", which was removed"));
        run.get("timeoutSeconds")
                .number()
                .ifPresent(limit ->
                        terminal().line("  for at most " + Format.duration(Duration.ofSeconds(limit.longValue()))));
        job.json().get("concurrencyPolicy").text().ifPresent(rule -> terminal().line("  one run at a time: " + rule));
        JobReport.nextRuns(context(), job);
        List<JobRun> runs = new ArrayList<>(job.activeRuns());
        runs.addAll(job.endedRuns());
        if (!runs.isEmpty()) {
            terminal().line("");
            JobReport.runs(context(), runs.subList(0, Math.min(RUNS, runs.size())));
        }
    }
}
