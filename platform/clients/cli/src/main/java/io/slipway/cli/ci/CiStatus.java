package io.slipway.cli.ci;

import io.slipway.cli.connection.Context;
import io.slipway.client.AgentPool;
import picocli.CommandLine.Command;

/** Shows the state of builds on the cluster. */
@Command(
        name = "status",
        description = "Shows the controllers, the waiting builds with the reason, the templates, and the number"
                + " of agents.",
        footer = {"%nExamples:", "  slipway ci status", "  slipway ci status --json"})
final class CiStatus extends PoolCommand {
    CiStatus(Context context) {
        super(context);
    }

    @Override
    void run(AgentPool pool) {
        AgentPool.Status status = pool.status();
        if (json()) {
            terminal().json(status.json());
        } else {
            PoolReport.lines(status, now(), terminal().tableWidth()).forEach(terminal()::line);
        }
    }
}
