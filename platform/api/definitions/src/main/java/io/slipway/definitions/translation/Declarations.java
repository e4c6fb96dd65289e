package io.slipway.definitions.translation;

import io.slipway.client.json.Json;
import io.slipway.client.json.JsonValues;
import io.slipway.marathonapi.catalogue.Field;
import io.slipway.marathonapi.catalogue.Shape;
import io.slipway.yaml.Yaml;
import io.slipway.yaml.YamlJson;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A file of an applied folder that has no app, pod, group or job. Pure.
 *
 * @param json without units
 */
public record Declarations(Json json, List<Fault> faults) {
    /** Its object in the catalogue. */
    public static final Shape.Struct SHAPE = new Shape.Struct("Declarations");

    /** Whether a file with these top-level fields is one. Compose files also have volumes and secrets. */
    public static boolean areIn(Set<String> fields) {
        return Collections.disjoint(fields, Set.of("id", "services", "include", "sops", "cmd", "image", "container"))
                && !Collections.disjoint(fields, SHAPE.fields().keySet());
    }

    /** Checks one. */
    public static Declarations of(Json written) {
        List<Fault> faults = new ArrayList<>();
        return new Declarations(new FieldCheck(faults).check(written, SHAPE), faults);
    }

    /** Reads YAML, in which text needs no quotes where the catalogue expects text. */
    public static Json read(Yaml yaml) {
        return JsonValues.of(YamlJson.value(typed(yaml, SHAPE), Set.of()));
    }

    private static Yaml typed(Yaml value, Shape shape) {
        return switch (shape) {
            case Shape.Struct struct
            when value.isMap() || value.isNull() -> {
                Map<String, Field> known = struct.fields();
                yield value.mapFields((name, inner) -> known.containsKey(name) && !inner.isNull()
                        ? typed(inner, known.get(name).shape())
                        : inner);
            }
            case Shape.MapOf map when value.isMap() -> value.mapFields((_, inner) -> typed(inner, map.value()));
            case Shape.ListOf list
            when value.isList() || value.isNull() -> value.mapItems(item -> typed(item, list.item()));
            default -> shape == Shape.Plain.TEXT && value.isScalar() ? value.withText(value.text()) : value;
        };
    }
}
