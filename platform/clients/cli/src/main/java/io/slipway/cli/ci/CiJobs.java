package io.slipway.cli.ci;

import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Table;
import io.slipway.client.AgentPool;
import io.slipway.client.json.Json;
import io.slipway.runtime.text.Format;
import java.util.Comparator;
import java.util.List;
import picocli.CommandLine.Command;

/** Lists the resource usage of jobs. */
@Command(
        name = "jobs",
        description = "Shows the resources that each job has used, highest usage first.",
        footer = {"%nExamples:", "  slipway ci jobs"})
final class CiJobs extends PoolCommand {
    CiJobs(Context context) {
        super(context);
    }

    @Override
    void run(AgentPool pool) {
        List<Json> jobs = pool.status().get("jobs").items().stream()
                .sorted(Comparator.comparingDouble(
                                (Json job) -> job.get("cpu_seconds").decimal(0))
                        .reversed())
                .toList();
        if (json()) {
            terminal().json(Json.array(jobs));
            return;
        }
        if (jobs.isEmpty()) {
            terminal().line("No job has run on agents of this pool yet.");
            return;
        }
        Table table = new Table("JOB", "BUILDS", "CPU SECONDS", "PER BUILD");
        for (Json job : jobs) {
            double seconds = job.get("cpu_seconds").decimal(0);
            long builds = job.get("builds").number(0);
            table.row(
                    job.get("job").text(""),
                    Format.number(builds),
                    Format.decimal(seconds),
                    builds == 0 ? "-" : Format.decimal(seconds / builds));
        }
        table.print(terminal());
    }
}
