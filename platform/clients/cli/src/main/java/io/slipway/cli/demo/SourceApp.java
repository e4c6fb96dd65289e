package io.slipway.cli.demo;

import io.slipway.cli.command.CommandException;
import io.slipway.client.App;
import io.slipway.client.json.Json;
import io.slipway.marathonapi.ServiceLabels;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The app that replays a file into the pipeline. It is a copy of the app that reads the topic, and runs the source
 * program instead. So it has the same class path and uses the same Kafka. Pure.
 */
final class SourceApp {
    /** Its id. */
    static final String ID = "/demo-source";

    private static final Pattern SINK = Pattern.compile("(Timeseries|Sink)Program");
    private static final String SOURCE = "SourceProgram";

    /** It mostly waits for Kafka, and has to fit on a machine with two CPUs next to the other apps. */
    private static final BigDecimal CPUS = new BigDecimal("0.1");

    private static final Set<String> TAKEN = Set.of(
            "cmd",
            "args",
            "mem",
            "disk",
            "env",
            "secrets",
            "fetch",
            "portDefinitions",
            "healthChecks",
            "networks",
            "user");

    private SourceApp() {}

    /**
     * What to replay.
     *
     * @param input a path or URL, or {@code sample}
     * @param rows maximum number of rows; 0 for all
     * @param rate rows per second; 0 for no limit
     */
    record Replay(String input, long rows, long rate) {}

    /** The app's definition. */
    static Json definition(List<App> pipeline, Replay replay) {
        App sink = pipeline.stream()
                .filter(app -> SINK.matcher(
                                app.json().get("cmd") + " " + app.json().get("args"))
                        .find())
                .findFirst()
                .orElseThrow(() -> new CommandException("none of the pipeline's apps "
                        + pipeline.stream().map(App::id).toList() + " reads a topic"
                        + ", so the demo cannot replay a file into it."));
        Json definition = Json.object().with("id", ID).with("instances", 1).with("cpus", Json.of(CPUS));
        for (Map.Entry<String, Json> field : sink.json().fields().entrySet()) {
            if (TAKEN.contains(field.getKey())) {
                definition = definition.with(field.getKey(), withSource(field.getKey(), field.getValue()));
            }
        }
        Json env = definition
                .get("env")
                .with("SOURCE", replay.input)
                .with("ROWS", String.valueOf(replay.rows))
                .with("RATE", String.valueOf(replay.rate));
        String jdk = sink.labels().getOrDefault("SLIPWAY_JDK", "");
        Json labels = jdk.isEmpty() ? Json.object() : Json.object().with("SLIPWAY_JDK", jdk);
        String password = sink.labels().get(ServiceLabels.PASSWORD);
        labels = password == null ? labels : labels.with(ServiceLabels.PASSWORD, password);
        return definition
                .with("env", env)
                .with("labels", labels)
                .with("portDefinitions", anyPorts(definition.get("portDefinitions")));
    }

    private static Json withSource(String field, Json value) {
        return field.equals("cmd") || field.equals("args")
                ? Json.parse(SINK.matcher(value.toString()).replaceAll(SOURCE))
                : value;
    }

    /** The ports of the sink with the same names, but other service ports. */
    private static Json anyPorts(Json ports) {
        return Json.array(
                ports.items().stream().map(port -> port.with("port", 0)).toList());
    }
}
