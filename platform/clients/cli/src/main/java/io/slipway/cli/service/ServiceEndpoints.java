package io.slipway.cli.service;

import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Table;
import io.slipway.client.ServiceReports;
import io.slipway.client.StatefulService;
import io.slipway.client.json.Json;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
        Map<String, ServiceReports.Endpoint> all = new LinkedHashMap<>();
        names.forEach(name -> all.put(name, service.endpoint(name)));
        if (json()) {
            Map<String, Json> each = new LinkedHashMap<>();
            all.forEach((name, found) -> each.put(name, found.json()));
            Json whole = Json.object(each);
            terminal().json(endpoint.isEmpty() ? whole : whole.get(endpoint));
            return;
        }
        if (!endpoint.isEmpty()) {
            all.values().forEach(found -> terminal().line(addresses(found)));
            return;
        }
        Table table = new Table("ENDPOINT", "ADDRESSES", "FIXED NAME");
        all.forEach((name, found) -> table.row(name, addresses(found), String.join(",", found.vips())));
        table.print(terminal());
    }

    private static String addresses(ServiceReports.Endpoint endpoint) {
        return String.join(",", endpoint.address());
    }
}
