package io.slipway.definitions.file;

import io.slipway.client.App;
import io.slipway.client.json.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Finds mistakes in app definitions that the cluster accepts. Pure. */
public final class DefinitionWarnings {
    private static final Pattern PORT = Pattern.compile("\\$\\{?PORT");
    private static final List<String> SERVICE_LABELS = List.of("DCOS_SERVICE_", "HAPROXY_", "VIP_");

    private DefinitionWarnings() {}

    /**
     * One sentence for each mistake.
     *
     * @param app its complete definition
     * @param settleTime how long an app without health checks has to run to count as live
     */
    public static List<String> on(Json app, Duration settleTime) {
        List<String> advice = new ArrayList<>();
        if (!new App(app).hasHealthChecks() && serves(app)) {
            advice.add((new App(app).isPod() ? "no container has a healthCheck" : "it has no 'health'")
                    + ": instances count as live after running for " + settleTime.toSeconds()
                    + " s and accepting connections, even if they answer with errors");
        }
        if (commands(app).stream().anyMatch(text -> text.indexOf('\r') >= 0)) {
            advice.add("its command has carriage returns (\\r"
                    + "), which the shell treats as normal characters; end its lines with \\n");
        }
        return advice;
    }

    /** Every app gets a port. An app that configures or uses its ports, or has labels of a service, serves requests. */
    private static boolean serves(Json app) {
        boolean ports = !app.get("portDefinitions").items().isEmpty()
                || !app.get("ports").items().isEmpty()
                || app.get("containers").items().stream()
                        .anyMatch(
                                container -> !container.get("endpoints").items().isEmpty())
                || !app.at("container", "portMappings").items().isEmpty();
        return ports
                || commands(app).stream().anyMatch(text -> PORT.matcher(text).find())
                || app.get("labels").fields().keySet().stream()
                        .anyMatch(label -> SERVICE_LABELS.stream().anyMatch(label::startsWith));
    }

    private static List<String> commands(Json app) {
        List<String> commands = new ArrayList<>(app.get("args").texts());
        app.get("cmd").text().ifPresent(commands::add);
        app.get("containers")
                .items()
                .forEach(container ->
                        container.at("exec", "command", "shell").text().ifPresent(commands::add));
        return commands;
    }
}
