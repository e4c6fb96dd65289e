package io.slipway.cli.service;

import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Table;
import io.slipway.client.ServiceReports;
import io.slipway.client.StatefulService;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;

/** Lists the tasks. */
@Command(
        name = "tasks",
        customSynopsis = "slipway service SERVICE tasks [OPTIONS]",
        description = "Lists the tasks of a service's nodes with their addresses.",
        footer = {"%nExamples:", "  slipway service kafka tasks"})
final class ServiceTasks extends NodeCall {
    ServiceTasks(Context context) {
        super(context);
    }

    @Override
    void run(StatefulService service) {
        ServiceReports.Nodes pods = service.pods();
        if (json()) {
            terminal().json(pods.json());
            return;
        }
        Table table = new Table("TASK", "NODE", "STATUS", "PORTS");
        for (ServiceReports.NodeStatus node : pods.all()) {
            for (ServiceReports.TaskStatus task : node.tasks()) {
                table.row(
                        task.id(),
                        node.name(),
                        task.status(),
                        task.ports().entrySet().stream()
                                .map(port -> port.getKey() + " " + task.host() + ":" + port.getValue())
                                .collect(Collectors.joining(", ")));
            }
        }
        table.print(terminal());
    }
}
