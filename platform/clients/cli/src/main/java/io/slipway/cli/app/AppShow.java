package io.slipway.cli.app;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.App;
import io.slipway.client.json.Json;
import io.slipway.deploy.watch.Apps;
import io.slipway.runtime.text.Format;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows an app: its definition and its state. */
@Command(
        name = "show",
        description = "Shows the ${PARENT-COMMAND-NAME}: its definition, its tasks, and what it is waiting for.",
        footer = {
            "%nExamples:",
            "  slipway ${PARENT-COMMAND-NAME} show /shop/cart",
            "  slipway ${PARENT-COMMAND-NAME} show /shop/cart --definition >cart.json"
        })
public final class AppShow extends ApiCommand {
    /** Encoded packages, too long to be read. */
    private static final Set<String> LONG_LABELS =
            Set.of("DCOS_PACKAGE_DEFINITION", "DCOS_PACKAGE_OPTIONS", "DCOS_PACKAGE_METADATA");

    @Parameters(paramLabel = "ID", description = "Id of the ${PARENT-COMMAND-NAME}.")
    private String id = "";

    @Option(names = "--definition", description = "Print only the definition, as JSON.")
    private boolean definition;

    AppShow(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        Deployed found = Deployed.get(client(), noun(), id);
        if (json() || definition) {
            terminal().json(definition ? found.definition() : found.json());
            return;
        }
        if (found instanceof AppWorkload app) {
            facts(app.app());
        }
        fact("Autoscaling", autoscaling(found instanceof PodWorkload ? found.definition() : found.json()));
        States.report(client(), found, now(), terminal().tableWidth()).forEach(terminal()::line);
    }

    private String autoscaling(Json spec) {
        Json rule = spec.get("autoscale");
        return !rule.isObject()
                ? ""
                : rule.get("min").number(0) + " to " + rule.get("max").number(0) + " instances; 'slipway " + noun()
                        + " autoscale " + Apps.absolute(id) + "' explains its decisions";
    }

    private void facts(App app) {
        if (app.json().get("hidden").flag(false)) {
            fact("Definition", "hidden: the app belongs to another team");
        }
        fact("Command", app.command());
        fact(
                "Resources",
                Format.decimal(app.cpus()) + " CPUs, " + Format.mebibytes(app.memMib()) + " memory, "
                        + Format.mebibytes(app.json().get("disk").decimal(0)) + " disk");
        fact("Version", app.version());
        app.servicePath().ifPresent(path -> fact("Address", url().split(",")[0] + path));
        fact("Fetches", listed(app, "fetch", "uri"));
        fact("Files", listed(app, "files", "path"));
        fact("Labels", String.join(", ", labels(app)));
        fact("Environment", String.join(", ", app.json().get("env").fields().keySet()));
    }

    private void fact(String name, String value) {
        if (!value.isEmpty()) {
            terminal().line(String.format("%-12s %s", name, value));
        }
    }

    private static String listed(App app, String list, String field) {
        return app.json().get(list).items().stream()
                .map(item -> item.get(field).text(""))
                .collect(Collectors.joining(", "));
    }

    private static List<String> labels(App app) {
        return app.labels().entrySet().stream()
                .filter(label -> !LONG_LABELS.contains(label.getKey()))
                .map(label -> label.getKey() + "=" + label.getValue())
                .toList();
    }
}
