package io.slipway.cli.service;

import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The noun. */
@Command(
        name = "service",
        customSynopsis = "slipway service SERVICE COMMAND",
        description = "Operates stateful services such as Kafka: restarts and replaces nodes, runs plans.",
        mixinStandardHelpOptions = true,
        subcommands = {
            PlanCommand.class,
            ServiceNodes.class,
            ServiceRestart.class,
            ServiceReplace.class,
            ServicePause.class,
            ServiceResume.class,
            ServiceEndpoints.class,
            ServiceConfig.class,
            ServiceDebug.class,
            ServiceShow.class,
            ServiceControllers.class,
            ServiceTasks.class,
            ServiceShell.class,
            TopicCommand.class,
            ConsumerGroupCommand.class,
            ConnectorCommand.class,
            UserCommand.class
        },
        footer = {
            "%nExamples:",
            "  slipway service list",
            "  slipway service kafka nodes",
            "  slipway service kafka restart --wait",
            "  slipway service kafka plan show restart"
        })
public final class ServiceCommand {
    @Parameters(index = "0", paramLabel = "SERVICE", description = "Id of the service's app, such as kafka.")
    private String name = "";

    String name() {
        return name;
    }
}
