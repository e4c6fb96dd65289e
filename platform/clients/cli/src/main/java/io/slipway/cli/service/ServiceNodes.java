package io.slipway.cli.service;

import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.State;
import io.slipway.cli.terminal.Table;
import io.slipway.client.ClientException;
import io.slipway.client.ServiceReports;
import io.slipway.client.StatefulService;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;

/** Lists the nodes. */
@Command(
        name = "nodes",
        aliases = {"instances", "pods"},
        customSynopsis = "slipway service SERVICE nodes [OPTIONS]",
        description = "Lists the nodes of a service, such as the brokers of Kafka.",
        footer = {"%nExamples:", "  slipway service kafka nodes", "  slipway service kafka nodes --json"})
final class ServiceNodes extends NodeCall {
    ServiceNodes(Context context) {
        super(context);
    }

    @Override
    void run(StatefulService service) {
        ServiceReports.Nodes pods = service.pods();
        if (json()) {
            terminal().json(pods.json());
            return;
        }
        Table table = new Table("NODE", "STATUS", "HEALTHY", "HOST");
        for (ServiceReports.NodeStatus node : pods.all()) {
            for (ServiceReports.TaskStatus task : node.tasks()) {
                String healthy = task.healthy().map(yes -> yes ? "yes" : "no").orElse("");
                table.row(node.name(), task.status(), State.of(!healthy.equals("no"), healthy), task.host());
            }
        }
        table.print(terminal());
        for (ServiceReports.NodeStatus node : pods.all()) {
            node.tasks().stream()
                    .filter(task -> !task.reason().isEmpty())
                    .forEach(task -> terminal().note(node.name() + ": " + task.reason() + "."));
        }
        ServiceReports.Warnings report = warnings(service);
        report.warnings().forEach(warning -> terminal().note("Warning: " + warning + "."));
        report.notes().orElse(List.of()).forEach(note -> terminal().note("Note: " + note + "."));
    }

    /** What the service itself reports, such as a volume that is nearly full. */
    private static ServiceReports.Warnings warnings(StatefulService service) {
        try {
            return service.report("warnings", Map.of(), ServiceReports.Warnings.class);
        } catch (ClientException e) {
            // Most services have no such report, and without a healthy node the table says enough.
            return ServiceReports.Warnings.of(List.of());
        }
    }
}
