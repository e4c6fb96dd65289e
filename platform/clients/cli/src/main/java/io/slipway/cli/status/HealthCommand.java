package io.slipway.cli.status;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.command.GapReport;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.State;
import io.slipway.cli.terminal.Table;
import io.slipway.client.Health;
import io.slipway.client.ProblemReport;
import io.slipway.client.Production;
import io.slipway.runtime.text.Format;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows the health of all nodes and the list of problems. */
@Command(
        name = "health",
        description = "Shows the health of the nodes, and all problems with their cause and the next command.",
        footer = {
            "%nExit codes: 0 nothing is wrong, or there are only warnings; 1 a critical problem, an unhealthy node,",
            "or something could not be checked.",
            "With --production: 0 no gap is open; 1 at least one is.",
            "%nExamples:",
            "  slipway health",
            "  slipway health --units    show every component of every node",
            "  slipway health --nodes    only the nodes count, whatever apps and jobs do",
            "  slipway health --json     print the report in the format of DC/OS, and the problems",
            "  slipway health --production",
            "  slipway health --production --accept one-master --reason 'staging may be down for a day'"
        })
public final class HealthCommand extends ApiCommand {
    @Option(names = "--units", description = "Show every component of every node.")
    private boolean units;

    @Option(names = "--nodes", description = "Leave out the list of problems: only unhealthy nodes give exit code 1.")
    private boolean nodesOnly;

    @Option(
            names = "--production",
            description =
                    "List what the cluster lacks for production instead, each gap with the command that closes it.")
    private boolean production;

    @Option(names = "--accept", paramLabel = "GAP", description = "Accept this gap. Repeatable; needs --reason.")
    private List<String> accepted = List.of();

    @Option(names = "--reason", paramLabel = "TEXT", description = "Why the accepted gaps may stay.")
    private String reason = "";

    @Option(names = "--reopen", paramLabel = "GAP", description = "Take the acceptance of this gap back. Repeatable.")
    private List<String> reopened = List.of();

    /** @param context the environment of the command */
    public HealthCommand(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        if (accepted.isEmpty() != reason.isEmpty()) {
            throw CommandException.usage("--accept and --reason have to be used together");
        }
        if (production || !accepted.isEmpty() || !reopened.isEmpty()) {
            production();
            return;
        }
        Health health = client().health();
        ProblemLines problems =
                new ProblemLines(nodesOnly ? new ProblemReport(List.of(), 0, List.of(), now()) : client().problems());
        if (json()) {
            terminal().json(nodesOnly ? health.json() : problems.addTo(health.json()));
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
        if (!problems.unchecked().isEmpty()) {
            throw new CommandException("the health is not known. Not checked: "
                    + String.join(", ", problems.unchecked()) + ". Try again, or ask another master with --url");
        }
    }

    /** A run that accepts or reopens gaps succeeds, whatever else is open. */
    private void production() {
        if (units || nodesOnly) {
            throw CommandException.usage("--units and --nodes cannot be used with --production");
        }
        Production gaps = client().production();
        accepted.forEach(gap -> gaps.accept(gap, reason));
        reopened.forEach(gaps::reopen);
        GapReport report = new GapReport(gaps.gaps());
        if (json()) {
            terminal().json(report.json());
        } else {
            report.print(terminal());
        }
        if (report.open() > 0 && accepted.isEmpty() && reopened.isEmpty()) {
            throw new CommandException("the cluster has " + Format.count(report.open(), "open gap"));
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
