package io.slipway.cli.service;

import picocli.CommandLine.Command;

/** The connectors of a Kafka Connect service. */
@Command(
        name = "connector",
        customSynopsis = "slipway service SERVICE connector COMMAND",
        description = "Shows, creates and changes the connectors of a Kafka Connect service.",
        mixinStandardHelpOptions = true,
        subcommands = {
            ConnectorReports.All.class,
            ConnectorReports.Describe.class,
            ConnectorChanges.Create.class,
            ConnectorChanges.Update.class,
            ConnectorChanges.Restart.class,
            ConnectorChanges.Pause.class,
            ConnectorChanges.Resume.class,
            ConnectorChanges.Reset.class,
            ConnectorChanges.Delete.class,
            ConnectorReports.Plugins.class
        },
        footer = {
            "%nExamples:",
            "  slipway service kafka-connect connector create orders -f orders.json",
            "  slipway service kafka-connect connector list"
        })
final class ConnectorCommand extends PartCommand {}
