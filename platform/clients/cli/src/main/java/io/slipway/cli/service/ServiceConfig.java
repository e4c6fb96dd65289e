package io.slipway.cli.service;

import io.slipway.cli.connection.Context;
import io.slipway.client.StatefulService;
import io.slipway.client.json.Json;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows the configuration. */
@Command(
        name = "config",
        customSynopsis = "slipway service SERVICE config [OPTIONS] [ID]",
        description = "Shows the definition of a service's app as JSON: the present one, or an earlier one.",
        footer = {
            "%nExamples:",
            "  slipway service kafka config",
            "  slipway service kafka config --list",
            "  slipway service kafka config 2026-12-22T09:00:00.000Z"
        })
final class ServiceConfig extends NodeCall {
    @Parameters(arity = "0..1", paramLabel = "ID", description = "Id of an earlier configuration.")
    private String id = "";

    @Option(names = "--list", description = "List the ids of all configurations, the newest first.")
    private boolean list;

    ServiceConfig(Context context) {
        super(context);
    }

    @Override
    String notFound() {
        return name() + " has no configuration '" + id + "'; --list shows their ids";
    }

    @Override
    void run(StatefulService service) {
        if (list) {
            List<String> ids = service.configurations();
            if (json()) {
                terminal().json(Json.texts(ids));
            } else {
                ids.forEach(terminal()::line);
            }
            return;
        }
        terminal().json(id.isEmpty() ? service.configuration() : service.configuration(id));
    }
}
