package io.slipway.cli.deploy;

import io.slipway.client.json.Json;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;

/** Compares pods by the rules for apps: the pod and each container become a definition with an app's fields. Pure. */
final class PodDiff {
    /** Fields that apps lack, and that a definition removes if it does not contain them. */
    static final Set<String> ABSENT =
            Set.of("volumes", "endpoints", "healthCheck", "volumeMounts", "artifacts", "lifecycle");

    private PodDiff() {}

    /** @param compare describes the differences between two apps */
    static List<String> of(Json before, Json after, BiFunction<Json, Json, List<String>> compare) {
        List<String> lines = new ArrayList<>(compare.apply(pod(before), pod(after)));
        Map<String, Json> earlier = containers(before);
        containers(after).forEach((name, container) -> {
            Json was = earlier.remove(name);
            if (was == null) {
                lines.add("container " + name + " added");
            } else {
                compare.apply(was, container).forEach(line -> lines.add(name + ": " + line));
            }
        });
        earlier.keySet().forEach(name -> lines.add("container " + name + " removed"));
        return lines;
    }

    /** Its resources are in its containers; the zeros keep the defaults of apps away. */
    private static Json pod(Json pod) {
        return flat(pod, "scaling", "scheduling", "placement")
                .with("containers", Json.MISSING)
                .with("cpus", 0)
                .with("mem", 0)
                .with("disk", 0);
    }

    private static Map<String, Json> containers(Json pod) {
        Map<String, Json> byName = new LinkedHashMap<>();
        for (Json container : pod.get("containers").items()) {
            Json image = container.get("image");
            Json command = container.at("exec", "command");
            byName.put(
                    container.get("name").text(""),
                    flat(container, "resources", "exec")
                            .with("command", Json.MISSING)
                            .with("cmd", command.get("shell"))
                            .with("args", command.get("argv"))
                            .with("image", Json.MISSING)
                            .with(
                                    "container",
                                    image.isObject()
                                            ? Json.object().with("docker", image.with("image", image.get("id")))
                                            : Json.MISSING));
        }
        return byName;
    }

    /** Moves the fields of nested objects to the top. */
    private static Json flat(Json object, String... nested) {
        Map<String, Json> fields = new LinkedHashMap<>(object.fields());
        for (String name : nested) {
            fields.putAll(Objects.requireNonNullElse(fields.remove(name), Json.MISSING)
                    .fields());
        }
        return Json.object(fields).with("environment", Json.MISSING).with("env", object.get("environment"));
    }
}
