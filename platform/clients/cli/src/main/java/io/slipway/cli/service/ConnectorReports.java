package io.slipway.cli.service;

import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Table;
import io.slipway.client.Connector;
import io.slipway.client.Connectors;
import io.slipway.client.json.Json;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The commands that show connectors. */
final class ConnectorReports {
    private ConnectorReports() {}

    @Command(
            name = "list",
            aliases = "ls",
            customSynopsis = "slipway service SERVICE connector list [OPTIONS]",
            description = "Lists the connectors, and why any have failed.",
            footer = {"%nExamples:", "  slipway service kafka-connect connector list"})
    static final class All extends ConnectorCall {
        All(Context context) {
            super(context);
        }

        @Override
        void call(Connectors connectors) {
            List<Connector> all = connectors.list();
            if (json()) {
                terminal().json(Json.array(all.stream().map(Connector::json).toList()));
            } else if (all.isEmpty()) {
                terminal().line("There are no connectors; '" + command("create NAME -f FILE") + "' creates one.");
            } else {
                show(all);
            }
        }
    }

    @Command(
            name = "describe",
            customSynopsis = "slipway service SERVICE connector describe [OPTIONS] CONNECTOR",
            description = "Shows the state and the settings of a connector; with --json also stack traces.",
            footer = {"%nExamples:", "  slipway service kafka-connect connector describe orders"})
    static final class Describe extends ConnectorCall {
        @Parameters(index = "0", paramLabel = "CONNECTOR", description = "Name of the connector.")
        private String connector = "";

        Describe(Context context) {
            super(context);
        }

        @Override
        void call(Connectors connectors) {
            Map<String, String> settings = connectors.settings(connector);
            Connector status = status(connectors, connector);
            if (json()) {
                Map<String, Json> config = new TreeMap<>();
                settings.forEach((name, value) -> config.put(name, Json.of(value)));
                terminal().json(status.json().with("config", Json.object(config)));
            } else {
                show(List.of(status));
                terminal().line("");
                settings.forEach((name, value) -> terminal().line(name + "=" + value));
            }
        }
    }

    @Command(
            name = "plugins",
            customSynopsis = "slipway service SERVICE connector plugins [OPTIONS]",
            description = "Lists the classes that the setting connector.class can name.",
            footer = {"%nExamples:", "  slipway service kafka-connect connector plugins"})
    static final class Plugins extends ConnectorCall {
        Plugins(Context context) {
            super(context);
        }

        @Override
        void call(Connectors connectors) {
            List<Json> plugins = connectors.plugins();
            if (json()) {
                terminal().json(Json.array(plugins));
            } else if (plugins.isEmpty()) {
                terminal().line("There are no plugins; the package's option 'plugins' adds them.");
            } else {
                Table table = new Table("CLASS", "TYPE", "VERSION");
                plugins.forEach(one -> table.row(
                        one.get("class").text(""),
                        one.get("type").text(""),
                        one.get("version").text("")));
                table.print(terminal());
            }
        }
    }
}
