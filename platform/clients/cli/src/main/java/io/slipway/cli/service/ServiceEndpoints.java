package io.slipway.cli.service;

import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Table;
import io.slipway.client.StatefulService;
import io.slipway.client.json.Json;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Shows where clients connect. */
@Command(
        name = "endpoints",
        customSynopsis = "slipway service SERVICE endpoints [OPTIONS] [ENDPOINT]",
        description = "Shows the addresses of a service, or those of one endpoint separated by commas.",
        footer = {"%nExamples:", "  slipway service kafka endpoints", "  slipway service kafka endpoints broker"})
final class ServiceEndpoints extends NodeCall {
    @Parameters(arity = "0..1", paramLabel = "ENDPOINT", description = "Name of the endpoint. Default: all.")
    private String endpoint = "";

    ServiceEndpoints(Context context) {
        super(context);
    }

    @Override
    String notFound() {
        return name() + " has no endpoint '" + endpoint + "', only "
                + String.join(", ", client().service(name()).endpoints());
    }

    @Override
    void run(StatefulService service) {
        List<String> names = endpoint.isEmpty() ? service.endpoints() : List.of(endpoint);
        Json all = Json.object();
        for (String name : names) {
            all = all.with(name, service.endpoint(name));
        }
        if (json()) {
            terminal().json(endpoint.isEmpty() ? all : all.get(endpoint));
            return;
        }
        if (!endpoint.isEmpty()) {
            terminal().line(addresses(all.get(endpoint)));
            return;
        }
        Table table = new Table("ENDPOINT", "ADDRESSES", "FIXED NAME");
        all.fields()
                .forEach((name, json) -> table.row(
                        name, addresses(json), String.join(",", json.get("vips").texts())));
        table.print(terminal());
    }

    private static String addresses(Json endpoint) {
        return String.join(",", endpoint.get("address").texts());
    }
}
