package io.slipway.cli.apply.kinds;

import io.slipway.client.json.Json;
import io.slipway.marathonapi.catalogue.Field;
import io.slipway.marathonapi.catalogue.Shape;
import java.util.LinkedHashMap;
import java.util.Map;

/** The defaults of the catalogue. Pure. */
public final class Defaults {
    private Defaults() {}

    /** An object with the defaults of its entry in the catalogue for the fields that it lacks. */
    public static Json added(Json json, String entry) {
        Json result = json;
        for (Field field : new Shape.Struct(entry).fields().values()) {
            if (!ObjectKind.isSet(json.get(field.name())) && !field.defaults().isEmpty()) {
                result = result.with(field.name(), value(field));
            }
        }
        return result;
    }

    private static Json value(Field field) {
        boolean isText = field.shape() == Shape.Plain.TEXT || !field.fallback().matches("true|false|[0-9.]+");
        return isText ? Json.of(field.fallback()) : Json.parse(field.fallback());
    }

    /** A value without the fields that the cluster would fill in as they are, or that only responses have. */
    public static Json without(Json value, Shape shape) {
        for (Shape form : shape.forms()) {
            if (form instanceof Shape.Struct struct && value.isObject()) {
                return without(value, struct.fields());
            } else if (form instanceof Shape.ListOf list && value.isArray()) {
                return Json.array(value.items().stream()
                        .map(item -> without(item, list.item()))
                        .toList());
            } else if (form instanceof Shape.MapOf map && value.isObject()) {
                Map<String, Json> fields = new LinkedHashMap<>(value.fields());
                fields.replaceAll((name, inner) -> without(inner, map.value()));
                return Json.object(fields);
            }
        }
        return value;
    }

    private static Json without(Json object, Map<String, Field> known) {
        Map<String, Json> kept = new LinkedHashMap<>();
        object.fields().forEach((name, value) -> {
            Field field = known.get(name);
            if (field == null || !(field.isOfResponses() || isUsual(value, field))) {
                kept.put(name, field == null ? value : without(value, field.shape()));
            }
        });
        return Json.object(kept);
    }

    /** An empty list of ports differs from no such field, and so does an empty file. */
    private static boolean isUsual(Json value, Field field) {
        if (field.isRequired() || field.isChosen() || field.name().matches("portDefinitions|portMappings|content")) {
            return value.equals(Json.NULL);
        }
        return (!ObjectKind.isSet(value) && !(field.shape() instanceof Shape.Struct))
                || (field.defaults().size() == 1
                        && Difference.between(value, value(field)).isEmpty());
    }
}
