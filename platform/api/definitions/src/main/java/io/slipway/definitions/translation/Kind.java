package io.slipway.definitions.translation;

import io.slipway.client.json.Json;
import io.slipway.marathonapi.catalogue.Shape;
import java.util.Locale;
import java.util.stream.Stream;

/** What a definition defines. */
public enum Kind {
    APP("App"),
    POD("Pod"),
    GROUP("Group"),
    JOB("Job");

    private final String object;

    Kind(String object) {
        this.object = object;
    }

    /** By the fields that only one kind has. */
    public static Kind of(Json definition) {
        if (Stream.of("apps", "pods", "groups")
                .anyMatch(list -> definition.get(list).isArray())) {
            return GROUP;
        }
        if (definition.fields().containsKey("schedule")
                || definition.get("schedules").isArray()) {
            return JOB;
        }
        if (Stream.of("cmd", "args", "container")
                .anyMatch(field -> !definition.get(field).isMissing())) {
            return APP;
        }
        if (definition.get("containers").isArray()) {
            return POD;
        }
        return definition.get("run").isObject() ? JOB : APP;
    }

    /** Its object in the catalogue. */
    public Shape.Struct shape() {
        return new Shape.Struct(object);
    }

    /** Such as {@code app}. */
    public String noun() {
        return object.toLowerCase(Locale.ROOT);
    }
}
