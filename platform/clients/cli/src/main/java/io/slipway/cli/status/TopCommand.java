package io.slipway.cli.status;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Table;
import io.slipway.client.QueueEntry;
import io.slipway.client.Shares;
import io.slipway.client.json.Json;
import io.slipway.deploy.watch.WaitReasons;
import io.slipway.runtime.text.Format;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;

/** Shows the resource usage of roles and frameworks, and what they are waiting for. */
@Command(
        name = "top",
        description = {
            "Shows which roles and frameworks use the cluster's resources, and which are waiting for some.",
            "The share of a role or framework is its largest fraction of any resource, including what it"
                    + " is offered. Free resources are offered first to the one with the smallest share relative to"
                    + " the weight of its role."
        },
        footer = {"%nExamples:", "  slipway top", "  slipway top --json"})
public final class TopCommand extends ApiCommand {
    /** @param context the environment of the command */
    public TopCommand(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        Shares shares = client().shares();
        List<QueueEntry> queue = client().queue().list().stream()
                .filter(entry -> entry.count() > 0)
                .toList();
        if (json()) {
            terminal()
                    .json(shares.json()
                            .with(
                                    "queue",
                                    Json.array(
                                            queue.stream().map(QueueEntry::json).toList())));
            return;
        }
        Table roles = new Table("ROLE", "SHARE", "CPUS", "MEM", "DISK", "GPUS", "OFFERED");
        for (Shares.Use role : shares.roles()) {
            roles.row(
                    role.name(),
                    share(role),
                    use(shares, role, "cpus"),
                    use(shares, role, "mem"),
                    use(shares, role, "disk"),
                    use(shares, role, "gpus"),
                    offered(role));
        }
        roles.print(terminal());
        terminal().line("");
        Table frameworks = new Table("FRAMEWORK", "ROLE", "SHARE", "TASKS", "CPUS", "MEM", "OFFERED");
        for (Shares.Use framework : shares.frameworks()) {
            frameworks.row(
                    framework.name(),
                    framework.role(),
                    share(framework),
                    Format.number(framework.tasks()),
                    Format.amount("cpus", framework.allocated("cpus")) + borrowed(framework, "cpus"),
                    Format.amount("mem", framework.allocated("mem")) + borrowed(framework, "mem"),
                    offered(framework));
        }
        frameworks.print(terminal());
        List<String> waiting = waiting(shares, queue);
        if (!waiting.isEmpty()) {
            terminal().line("");
            waiting.forEach(terminal()::line);
        }
    }

    private static List<String> waiting(Shares shares, List<QueueEntry> queue) {
        List<String> lines = new ArrayList<>();
        for (QueueEntry entry : queue) {
            lines.add("Waiting  app " + entry.appId() + ", " + Format.count(entry.count(), "instance") + ": "
                    + WaitReasons.of(entry).get(0));
        }
        for (Shares.Use framework : shares.frameworks()) {
            if (!framework.waitsBecause().isEmpty()) {
                lines.add("Waiting  framework " + framework.name() + ", role " + framework.role() + ": "
                        + framework.waitsBecause());
            }
        }
        return lines;
    }

    private static String share(Shares.Use use) {
        return Format.number(Math.round(100 * use.share())) + " %"
                + (use.share() > 0 ? " of " + use.dominantResource() : "");
    }

    private static String use(Shares shares, Shares.Use use, String resource) {
        double total = shares.total(resource);
        return total == 0
                ? "-"
                : Format.amount(resource, use.allocated(resource)) + "/" + Format.amount(resource, total)
                        + borrowed(use, resource);
    }

    private static String borrowed(Shares.Use use, String resource) {
        double amount = use.allocated(resource + "_revocable");
        return amount == 0 ? "" : " + " + Format.amount(resource, amount) + " borrowed";
    }

    private static String offered(Shares.Use use) {
        List<String> parts = new ArrayList<>();
        for (String resource : List.of("cpus", "mem")) {
            if (use.offered(resource) > 0) {
                parts.add(resource + " " + Format.amount(resource, use.offered(resource)));
            }
            double lent = use.offered(resource + "_revocable");
            if (lent > 0) {
                parts.add("lent " + resource + " " + Format.amount(resource, lent));
            }
        }
        return parts.isEmpty() ? "-" : String.join(", ", parts);
    }
}
