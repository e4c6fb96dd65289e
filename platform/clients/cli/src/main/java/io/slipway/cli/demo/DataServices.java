package io.slipway.cli.demo;

import io.slipway.cli.connection.Context;
import io.slipway.client.App;
import io.slipway.client.json.Json;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds the data in the demo's Kafka and Cassandra, which their nodes report at their health check ports. */
record DataServices(Context context) {
    private static final String PORT = "health";
    private static final String PATH = "/contents";

    private static final Map<String, String> KINDS = Map.of("kafka", "topics", "cassandra", "keyspaces");

    /** What the timeseries package creates with its default options. */
    private static final Set<String> MADE = Set.of("timeseries-points", "timeseries-points-dead-letters", "timeseries");

    /** Nothing for other apps. */
    DemoResource.Contents of(App app) {
        String kind = KINDS.get(app.labels().getOrDefault("DCOS_PACKAGE_NAME", ""));
        if (kind == null) {
            return DemoResource.Contents.NOTHING;
        }
        List<String> ports = app.json().get("portDefinitions").items().stream()
                .map(port -> port.get("name").text(""))
                .toList();
        return app.tasks().stream()
                .flatMap(task -> Endpoint.of(context, task, ports.indexOf(PORT)).stream())
                .flatMap(endpoint -> endpoint.get(PATH).stream())
                .filter(answer -> answer.get(kind).isArray())
                .findFirst()
                .map(answer -> contents(kind, answer))
                .orElse(DemoResource.Contents.unknown(kind));
    }

    private static DemoResource.Contents contents(String kind, Json answer) {
        List<String> names = answer.get(kind).texts();
        return new DemoResource.Contents(
                kind,
                names.stream().filter(MADE::contains).toList(),
                names.stream().filter(name -> !MADE.contains(name)).toList(),
                true);
    }
}
