package io.slipway.cli.job;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Table;
import io.slipway.client.Job;
import io.slipway.client.json.Json;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;

/** Lists the jobs. */
@Command(
        name = "list",
        aliases = "ls",
        description = "Lists the jobs with their next run.",
        footer = {"%nExamples:", "  slipway job list", "  slipway job list --json"})
final class JobList extends ApiCommand {
    JobList(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        List<Job> jobs = client().jobs().list();
        if (json()) {
            terminal().json(Json.array(jobs.stream().map(Job::json).toList()));
            return;
        }
        if (jobs.isEmpty()) {
            terminal()
                    .line("There are no jobs. Create one with 'slipway deploy -f FILE', from a file with a schedule.");
            return;
        }
        Table table = new Table("JOB", "RUNNING", "NEXT RUN", "LAST SUCCESS", "LAST FAILURE");
        for (Job job : jobs) {
            Json summary = job.json().get("historySummary");
            table.row(
                    job.id(),
                    Integer.toString(job.activeRuns().size()),
                    next(job),
                    Times.ago(summary.get("lastSuccessAt").text(""), now()),
                    Times.ago(summary.get("lastFailureAt").text(""), now()));
        }
        table.print(terminal());
    }

    private String next(Job job) {
        Optional<Instant> next = job.schedules().stream()
                .flatMap(schedule -> Times.read(schedule.get("nextRunAt").text("")).stream())
                .min(Instant::compareTo);
        if (next.isPresent()) {
            return Times.until(next.get(), now());
        }
        List<String> parents = job.json().get("dependencies").items().stream()
                .map(parent -> parent.get("id").text(""))
                .toList();
        return parents.isEmpty()
                ? job.schedules().isEmpty() ? "on request" : "disabled"
                : "after " + String.join(", ", parents);
    }
}
