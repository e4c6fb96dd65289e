package io.slipway.cli.status;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.State;
import io.slipway.cli.terminal.Table;
import io.slipway.client.Health;
import io.slipway.runtime.text.Format;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows the health of all nodes and the list of problems. */
@Command(
        name = "health",
        description = "Shows the health of the nodes, and all problems with their cause and the next command.",
        footer = {
            "%nExit codes: 0 nothing is wrong, or there are only warnings; 1 a critical problem or an unhealthy node.",
            "%nExamples:",
            "  slipway health",
            "  slipway health --units    show every component of every node",
            "  slipway health --nodes    only the nodes count, whatever apps and jobs do",
            "  slipway health --json     print the report in the format of DC/OS, and the problems"
        })
public final class HealthCommand extends ApiCommand {
    @Option(names = "--units", description = "Show every component of every node.")
    private boolean units;

    @Option(names = "--nodes", description = "Leave out the list of problems: only unhealthy nodes give exit code 1.")
    private boolean nodesOnly;

    /** @param context the environment of the command */
    public HealthCommand(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        Health health = client().health();
        ProblemLines problems = nodesOnly ? new ProblemLines(Optional.empty()) : ProblemLines.of(client());
        if (json()) {
            terminal().json(problems.addTo(health.json()));
        } else {
            print(health);
            if (!problems.all().isEmpty() || !problems.unchecked().isEmpty()) {
                terminal().line("");
                problems.print(terminal(), Integer.MAX_VALUE);
            }
        }
        long unhealthy = health.nodes().stream().filter(node -> !node.healthy()).count();
        if (unhealthy > 0) {
            throw new CommandException(unhealthy + " of " + health.nodes().size() + " nodes "
                    + (unhealthy == 1 ? "is" : "are") + " unhealthy");
        }
        if (problems.critical() > 0) {
            throw new CommandException("the cluster has " + Format.count(problems.critical(), "critical problem"));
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
