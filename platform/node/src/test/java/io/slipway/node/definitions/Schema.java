package io.slipway.node.definitions;

import io.slipway.client.json.Json;
import io.slipway.definitions.translation.Declarations;
import io.slipway.definitions.translation.Kind;
import io.slipway.marathonapi.catalogue.Field;
import io.slipway.marathonapi.catalogue.Shape;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the JSON Schema of one kind of definition, with a line for each field. Used once. */
final class Schema {
    private static final String VARIABLE = "\\$\\{.+\\}";
    private static final Shape.Struct SHORT_JOB = new Shape.Struct("ShortJob");

    private final Map<String, String> definitions = new LinkedHashMap<>();

    static String of(Kind kind) {
        if (kind != Kind.JOB) {
            return of(kind.noun(), kind.shape());
        }
        Schema schema = new Schema();
        Json forms = Json.object()
                .with("if", Json.object().with("required", Json.texts(List.of("run"))))
                .with("then", schema.of(kind.shape()))
                .with("else", schema.of(SHORT_JOB));
        return document(kind.noun(), schema, Json.array(List.of(forms)));
    }

    static String of(String noun, Shape.Struct shape) {
        Schema schema = new Schema();
        return document(noun, schema, schema.of(shape).get("allOf"));
    }

    private static String document(String noun, Schema schema, Json root) {
        String all = schema.definitions.entrySet().stream()
                .map(one -> Json.of(one.getKey()) + ":" + one.getValue())
                .collect(Collectors.joining(",\n"));
        return """
                {"$schema":"http://json-schema.org/draft-07/schema#","title":"Slipway %s","allOf":%s,"definitions":{
                %s
                }}
                """.formatted(noun, root, all);
    }

    private Json of(Shape shape) {
        if (shape instanceof Shape.Struct struct) {
            if (definitions.putIfAbsent(struct.name(), "") == null) {
                definitions.put(struct.name(), object(struct));
            }
            return Json.object()
                    .with("allOf", Json.array(List.of(Json.object().with("$ref", "#/definitions/" + struct.name()))));
        }
        if (shape instanceof Shape.Either either) {
            return Json.object()
                    .with(
                            "anyOf",
                            Json.array(either.forms().stream().map(this::of).toList()));
        }
        if (shape instanceof Shape.ListOf list) {
            return type("array").with("items", of(list.item()));
        }
        if (shape instanceof Shape.MapOf map) {
            return type("object").with("additionalProperties", of(map.value()));
        }
        if (shape instanceof Shape.Choice choice) {
            String lower = String.join("|", choice.words()).toLowerCase(Locale.ROOT);
            Json other = type("string")
                    .with("pattern", "^(" + lower + "|" + lower.toUpperCase(Locale.ROOT) + ")$|" + VARIABLE);
            return Json.object()
                    .with("anyOf", Json.array(List.of(Json.object().with("enum", Json.texts(choice.words())), other)));
        }
        return plain((Shape.Plain) shape);
    }

    /** In YAML, text such as the value of a label needs no quotes. */
    private static Json plain(Shape.Plain plain) {
        if (plain == Shape.Plain.ANY || plain == Shape.Plain.TEXT) {
            return plain == Shape.Plain.ANY ? Json.object() : type("string", "number", "boolean");
        }
        String units = plain.units().isEmpty()
                ? ""
                : "^[0-9]+(\\.[0-9]+)?("
                        + String.join("|", new TreeSet<>(plain.units().keySet())) + ")$|";
        return type(plain == Shape.Plain.FLAG ? "boolean" : plain == Shape.Plain.WHOLE ? "integer" : "number", "string")
                .with("pattern", units + VARIABLE)
                .with("patternErrorMessage", "Expected " + plain.inWords() + ".");
    }

    private String object(Shape.Struct struct) {
        List<Field> fields = struct.fields().values().stream()
                .filter(field -> !struct.name().equals("ReleaseJob") || field.use() != Field.Use.SHORT)
                .toList();
        boolean top = struct.equals(Declarations.SHAPE)
                || struct.equals(SHORT_JOB)
                || Stream.of(Kind.values()).anyMatch(kind -> kind.shape().equals(struct));
        String head = type("object")
                .with("additionalProperties", false)
                .with("patternProperties", top ? Json.object().with("^(x-|\\$schema$)", Json.object()) : Json.MISSING)
                .with(
                        "required",
                        Json.texts(fields.stream()
                                .filter(Field::isRequired)
                                .map(Field::name)
                                .toList()))
                .toString();
        return fields.stream()
                .map(field -> "  " + Json.of(field.name()) + ":" + property(field))
                .collect(Collectors.joining(",\n", head.substring(0, head.length() - 1) + ",\"properties\":{\n", "}}"));
    }

    private Json property(Field field) {
        return of(field.shape())
                .with(
                        "description",
                        DefinitionsPage.meaning(field)
                                + (field.defaults().isEmpty() ? "" : " Default: " + field.usual() + "."))
                .with("doNotSuggest", field.use() == Field.Use.TOLERATED ? Json.of(true) : Json.MISSING);
    }

    private static Json type(String... types) {
        return Json.object()
                .with(
                        "type",
                        Json.texts(Stream.concat(Stream.of(types), Stream.of("null"))
                                .toList()));
    }
}
