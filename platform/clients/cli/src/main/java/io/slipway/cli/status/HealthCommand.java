package io.slipway.cli.status;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.State;
import io.slipway.cli.terminal.Table;
import io.slipway.client.Health;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows the health of all nodes and their components. */
@Command(
        name = "health",
        description = "Shows the health of the nodes, and what is wrong with unhealthy ones.",
        footer = {
            "%nExit codes: 0 all nodes are healthy, 1 at least one is not.",
            "%nExamples:",
            "  slipway health",
            "  slipway health --units    show every component of every node",
            "  slipway health --json     print the report in the format of DC/OS"
        })
public final class HealthCommand extends ApiCommand {
    @Option(names = "--units", description = "Show every component of every node.")
    private boolean units;

    /** @param context the environment of the command */
    public HealthCommand(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        Health health = client().health();
        if (json()) {
            terminal().json(health.json());
        } else {
            print(health);
        }
        long unhealthy = health.nodes().stream().filter(node -> !node.healthy()).count();
        if (unhealthy > 0) {
            throw new CommandException(unhealthy + " of " + health.nodes().size() + " nodes "
                    + (unhealthy == 1 ? "is" : "are") + " unhealthy");
        }
    }

    private static State health(boolean healthy) {
        return State.of(healthy, healthy ? "healthy" : "unhealthy");
    }

    private void print(Health health) {
        Table nodes = new Table("NODE", "ROLE", "HEALTH", "HEALTHY UNITS");
        for (Health.NodeReport node : health.nodes()) {
            List<Health.UnitReport> all = node.units();
            long healthy = all.stream().filter(Health.UnitReport::healthy).count();
            nodes.row(node.ip(), node.role(), health(node.healthy()), healthy + " of " + all.size());
        }
        nodes.print(terminal());
        Table parts = new Table("NODE", "UNIT", "HEALTH", "OUTPUT");
        boolean any = false;
        for (Health.NodeReport node : health.nodes()) {
            for (Health.UnitReport unit : node.units()) {
                if (units || !unit.healthy()) {
                    any = true;
                    parts.row(node.ip(), unit.id(), health(unit.healthy()), unit.output());
                }
            }
        }
        if (any) {
            terminal().line("");
            parts.print(terminal());
        }
    }
}
