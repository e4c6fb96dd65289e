package io.slipway.installer.inventory;

import io.slipway.client.json.Json;
import io.slipway.testing.GeneratedFile;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Makes the JSON Schema of cluster.yaml from its keys. The reader checks the values further. */
class ClusterSchemaTest {
    @Test
    void isCurrent() throws IOException {
        String ofDcos = Stream.of(
                        Stream.of(Key.values()).map(Key::dcos),
                        Stream.of(DcosKeys.Setting.values()).map(DcosKeys.Setting::dcos),
                        DcosKeys.IDLE.stream().flatMap(idle -> idle.keys().stream()))
                .flatMap(names -> names)
                .filter(name -> !name.isEmpty())
                .map(name -> name.replace("*", ".*"))
                .collect(Collectors.joining("|", "^(", ")$"));
        String keys = Stream.of(Key.values())
                .map(key -> "  " + Json.of(key.text()) + ":"
                        + values(key)
                                .with(
                                        "description",
                                        key.meaning() + " Expected: " + key.expected() + ". Default: "
                                                + key.defaultValue() + "."))
                .collect(Collectors.joining(",\n"));

        GeneratedFile.check("schemas/cluster.json", """
                {"$schema":"http://json-schema.org/draft-07/schema#","title":"Slipway cluster","type":"object","additionalProperties":false,
                "patternProperties":{%s:{}},
                "properties":{
                %s
                }}
                """.formatted(Json.of(ofDcos), keys));
    }

    private static Json values(Key key) {
        Map<String, Json> ofHost = new TreeMap<>();
        HostLists.FIELDS.forEach(field -> ofHost.put(field, Json.object()));
        return switch (key) {
            case MASTERS, AGENTS, PUBLIC_AGENTS ->
                type("array", "string", "null")
                        .with(
                                "items",
                                type("string", "object")
                                        .with("properties", Json.object(ofHost))
                                        .with("additionalProperties", false)
                                        .with("required", Json.texts(List.of("address"))));
            case MASTER_SETTINGS, AGENT_SETTINGS -> type("object", "null");
            case NO_PROXY, INSECURE_REGISTRIES, RESOLVERS, OPEN_PORTS -> type("array", "string", "null");
            default -> type(key.expected().equals("true or false") ? "boolean" : "integer", "string");
        };
    }

    private static Json type(String... types) {
        return Json.object().with("type", Json.texts(List.of(types)));
    }
}
