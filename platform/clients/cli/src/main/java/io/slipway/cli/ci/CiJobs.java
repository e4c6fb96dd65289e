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
        List<AgentPool.JobUsage> jobs = pool.status().jobs().stream()
                .sorted(Comparator.comparingDouble(AgentPool.JobUsage::cpuSeconds)
                        .reversed())
                .toList();
        if (json()) {
            terminal().json(Json.records(jobs));
            return;
        }
        if (jobs.isEmpty()) {
            terminal().line("No job has run on agents of this pool yet.");
            return;
        }
        Table table = new Table("JOB", "BUILDS", "CPU SECONDS", "PER BUILD");
        for (AgentPool.JobUsage job : jobs) {
            double seconds = job.cpuSeconds();
            long builds = job.builds();
            table.row(
                    job.job(),
                    Format.number(builds),
                    Format.decimal(seconds),
                    builds == 0 ? "-" : Format.decimal(seconds / builds));
        }
        table.print(terminal());
    }
}
