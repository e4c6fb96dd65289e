package io.slipway.cli.service;

import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Table;
import io.slipway.client.StatefulService;
import io.slipway.client.json.Json;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Prints a report of a service's nodes, as a table if it is a list under its own name. */
@Command(
        name = "show",
        customSynopsis = "slipway service SERVICE show [OPTIONS] REPORT",
        description = "Shows a report of a service. PostgreSQL has members, backups and warnings.",
        footer = {
            "%nExamples:",
            "  slipway service postgresql show members",
            "  slipway service postgresql show backups --json"
        })
final class ServiceShow extends NodeCall {
    @Parameters(paramLabel = "REPORT", description = "Name of the report.")
    private String report = "";

    ServiceShow(Context context) {
        super(context);
    }

    @Override
    String notFound() {
        return name() + " has no report '" + report + "'; PostgreSQL has members, backups and warnings";
    }

    @Override
    void run(StatefulService service) {
        Json answer = service.report(report, Map.of());
        List<Json> rows = answer.get(report).items();
        if (json() || !answer.get(report).isArray()) {
            terminal().json(answer);
        } else if (rows.isEmpty()) {
            terminal().line(name() + " has no " + report + ".");
        } else if (rows.get(0).isObject()) {
            Set<String> columns = rows.get(0).fields().keySet();
            Table table = new Table(columns.stream()
                    .map(name -> name.replaceAll("[A-Z]", " $0").toUpperCase(Locale.ROOT))
                    .toArray(String[]::new));
            rows.forEach(row ->
                    table.row(columns.stream().map(name -> text(row.get(name))).toArray(String[]::new)));
            table.print(terminal());
        } else {
            rows.forEach(row -> terminal().line(text(row)));
        }
    }

    private static String text(Json value) {
        return value.isMissing() ? "" : value.text().orElseGet(value::toString);
    }
}
