package io.slipway.deploy.apply.kinds;

import io.slipway.client.json.Json;
import io.slipway.definitions.comparison.Difference;
import io.slipway.marathonapi.catalogue.Field;
import io.slipway.marathonapi.catalogue.Shape;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;

/** The defaults of the catalogue. Pure. */
public final class Defaults {
    private static final Pattern LITERAL = Pattern.compile("true|false|[0-9.]+");
    private static final Set<String> KEPT_IF_EMPTY = Set.of("portDefinitions", "portMappings", "content", "name");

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
        boolean isText = field.shape() == Shape.Plain.TEXT
                || !LITERAL.matcher(field.fallback()).matches();
        return isText ? Json.of(field.fallback()) : Json.parse(field.fallback());
    }

    /** A value without the fields that only responses have. */
    public static Json asRequest(Json value, Shape shape) {
        return without(value, shape, (inner, field) -> false);
    }

    /** The same without the fields that have their defaults. Where a default depends on others, that may change it. */
    public static Json shortened(Json value, Shape shape) {
        return without(value, shape, Defaults::isUsual);
    }

    private static Json without(Json value, Shape shape, BiPredicate<Json, Field> needless) {
        for (Shape form : shape.forms()) {
            if (form instanceof Shape.Struct struct && value.isObject()) {
                Map<String, Field> known = struct.fields();
                Map<String, Json> kept = new LinkedHashMap<>();
                value.fields().forEach((name, inner) -> {
                    Field field = known.get(name);
                    Json shorter = field == null ? inner : without(inner, field.shape(), needless);
                    if (field == null || !(field.isOfResponses() || needless.test(shorter, field))) {
                        kept.put(name, shorter);
                    }
                });
                return Json.object(kept);
            } else if (form instanceof Shape.ListOf list && value.isArray()) {
                return Json.array(value.items().stream()
                        .map(item -> without(item, list.item(), needless))
                        .toList());
            } else if (form instanceof Shape.MapOf map && value.isObject()) {
                Map<String, Json> fields = new LinkedHashMap<>(value.fields());
                fields.replaceAll((name, inner) -> without(inner, map.value(), needless));
                return Json.object(fields);
            }
        }
        return value;
    }

    /** An empty list of ports differs from no such field, and so does an empty file. */
    private static boolean isUsual(Json value, Field field) {
        if (field.isRequired() || field.isChosen() || KEPT_IF_EMPTY.contains(field.name())) {
            return false;
        }
        return !ObjectKind.isSet(value)
                || (field.defaults().size() == 1
                        && Difference.between(value, value(field)).isEmpty());
    }
}
