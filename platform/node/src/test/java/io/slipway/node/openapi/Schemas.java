package io.slipway.node.openapi;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.access.policy.Permit;
import io.slipway.client.json.MayBeMissing;
import io.slipway.client.json.OmitEmpty;
import io.slipway.http.paths.Body;
import io.slipway.http.paths.Tree;
import io.slipway.jobs.definition.RunRequest;
import io.slipway.json.Json;
import io.slipway.json.RecordFields;
import io.slipway.marathonapi.NetworkName;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.catalogue.Catalogue;
import io.slipway.marathonapi.catalogue.Field;
import io.slipway.marathonapi.catalogue.Shape;
import io.slipway.testing.Checkout;
import java.io.IOException;
import java.lang.invoke.MethodType;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes the schemas of OpenAPI from records, from the catalogue of fields, and from {@code trees.txt}. Used once.
 */
final class Schemas {
    static final String PREFIX = "#/components/schemas/";

    private static final Map<String, String> PLAIN =
            Map.of("text", "string", "flag", "boolean", "whole", "integer", "number", "number");

    /** The codecs write these as text. */
    private static final Set<Class<?>> TEXTS =
            Set.of(String.class, Instant.class, Duration.class, PathId.class, Permit.class, NetworkName.class);

    /** The names that 0.2.0 has given to these objects of the catalogue. */
    private static final Map<String, String> RELEASED = Map.of(
            "Limits",
            "ResourceLimits",
            "Linux",
            "LinuxInfo",
            "Persistent",
            "PersistentVolume",
            "File",
            "ConfigFile",
            "Pace",
            "AutoscalePace",
            "Upgrade",
            "UpgradeStrategy",
            "Unreachable",
            "UnreachableStrategy");

    private final Map<String, ObjectNode> named = new TreeMap<>();
    private final Map<String, Object> sources = new HashMap<>();
    private final Map<String, String[]> trees = new HashMap<>();
    private final Map<String, String> released = new HashMap<>();

    Schemas() throws IOException {
        for (String line : Files.readAllLines(Checkout.path("platform/node/src/test/resources/trees.txt"))) {
            if (!line.isEmpty() && !line.startsWith("#")) {
                String[] cells = line.split(" \\| ");
                trees.put(cells[0], cells);
            }
        }
        for (String line : Files.readAllLines(Checkout.path("platform/node/src/test/resources/schema-names.txt"))) {
            if (!line.startsWith("#")) {
                released.put(line.split(" ")[0], line.split(" ")[1]);
            }
        }
    }

    Map<String, ObjectNode> all() {
        return named;
    }

    /** @param request whether lists and primitive values may be left out */
    ObjectNode of(Body body, boolean request) {
        if (body.type() == null) {
            return of(body.shape());
        }
        return body.type().isArray()
                ? list(record(body.type().getComponentType(), request))
                : record(body.type(), request);
    }

    /** From the notation of {@link Body#shape}. */
    ObjectNode of(String shape) {
        if (shape.contains(":")) {
            return withFields(type("object"), shape);
        } else if (shape.endsWith("?")) {
            return of(shape.substring(0, shape.length() - 1)).put("nullable", true);
        } else if (shape.startsWith("[") || shape.startsWith("{")) {
            ObjectNode inner = of(shape.substring(1, shape.length() - 1));
            return shape.startsWith("[") ? list(inner) : map(inner);
        } else if (shape.contains("|")) {
            return Json.object().set("anyOf", Json.array(List.of(shape.split("\\|")), this::of));
        } else if (shape.equals("Variable")) {
            return reference(shape, shape, () -> of("text|SecretValue"));
        } else if (Character.isUpperCase(shape.charAt(0))) {
            return reference(RELEASED.getOrDefault(shape, shape), shape, () -> object(shape));
        }
        return switch (shape) {
            case "any" -> Json.object();
            case "object" -> type("object").put("additionalProperties", true);
            default -> type(Objects.requireNonNull(PLAIN.get(shape), shape));
        };
    }

    private ObjectNode withFields(ObjectNode schema, String fields) {
        for (String field : fields.split(" ")) {
            String[] parts = field.split(":");
            if (field.equals("...")) {
                schema.put("additionalProperties", true);
            } else if (parts.length == 1) {
                withFields(schema, trees.get(field)[2]);
            } else {
                schema.withObjectProperty("properties").set(parts[0], of(parts[1]));
            }
        }
        return schema;
    }

    private ObjectNode object(String name) {
        ObjectNode schema = type("object");
        if (Catalogue.entries().stream().anyMatch(entry -> entry.name().equals(name))) {
            schema.put("description", Catalogue.entry(name).meaning());
            new Shape.Struct(name)
                    .fields().values().stream()
                            .filter(field -> field.use() != Field.Use.SHORT
                                    && !field.name().equals("releaseJobs"))
                            .forEach(field ->
                                    schema.withObjectProperty("properties").set(field.name(), of(field)));
        } else {
            schema.put("description", Objects.requireNonNull(trees.get(name), name)[1]);
        }
        return trees.containsKey(name) ? withFields(schema, trees.get(name)[2]) : schema;
    }

    /**
     * Defaults are only described: a generated client would send them, and so overwrite values in a partial change.
     */
    private ObjectNode of(Field field) {
        ObjectNode schema = of(field.shape());
        return schema.has("$ref")
                ? schema
                : schema.put(
                        "description",
                        field.meaning()
                                + (field.shape() == Shape.Plain.SIZE ? " In MiB." : "")
                                + (field.defaults().isEmpty() ? "" : " Default: " + field.usual() + "."));
    }

    private ObjectNode of(Shape shape) {
        if (shape instanceof Shape.Struct struct) {
            return of(struct.name());
        } else if (shape instanceof Shape.Either either) {
            return Json.object().set("anyOf", Json.array(either.forms(), this::of));
        } else if (shape instanceof Shape.ListOf list) {
            return list(of(list.item()));
        } else if (shape instanceof Shape.MapOf map) {
            return map(of(map.value()));
        } else if (shape instanceof Shape.Choice choice) {
            return type("string").set("enum", Json.texts(choice.words()));
        }
        Shape.Plain plain = (Shape.Plain) shape;
        return of(plain.units().isEmpty() ? plain.name().toLowerCase(Locale.ROOT) : "number");
    }

    private ObjectNode record(Class<?> record, boolean request) {
        String outer = record.getEnclosingClass() == null
                ? ""
                : record.getEnclosingClass().getSimpleName().replaceFirst("(Api|Routes)$", "");
        String name = released.getOrDefault(
                record.getName().replaceFirst("^io.slipway.client.", "").replace('$', '.'),
                (record.getSimpleName().startsWith(outer.replaceFirst("s$", "")) ? "" : outer)
                        + record.getSimpleName());
        return reference(name, record, () -> {
            ObjectNode schema = type("object");
            RecordFields.of(record).forEach((field, component) -> {
                Tree tree = component.getAnnotation(Tree.class);
                if (component.getAccessor().isAnnotationPresent(JsonAnyGetter.class)) {
                    withFields(schema, tree.value());
                    return;
                }
                schema.withObjectProperty("properties")
                        .set(field, tree == null ? of(component.getAnnotatedType(), request) : of(tree.value()));
                if (isRequired(component, request)) {
                    schema.withArrayProperty("required").add(field);
                }
            });
            Stream.of(record.getDeclaredMethods())
                    .filter(method -> method.isAnnotationPresent(JsonProperty.class)
                            && Stream.of(record.getRecordComponents())
                                    .noneMatch(one -> one.getName().equals(method.getName())))
                    .sorted(Comparator.comparing(Method::getName))
                    .forEach(derived -> schema.withObjectProperty("properties")
                            .set(derived.getName(), of(derived.getAnnotatedReturnType(), request)));
            return schema;
        });
    }

    private static boolean isRequired(RecordComponent component, boolean request) {
        Class<?> type = component.getType();
        boolean hasDefault = type.isPrimitive()
                || Collection.class.isAssignableFrom(type)
                || type == Map.class
                || component.getDeclaringRecord() == RunRequest.class;
        return type != Optional.class
                && !component.getAccessor().isAnnotationPresent(OmitEmpty.class)
                && !component.getAccessor().isAnnotationPresent(MayBeMissing.class)
                && !component.getDeclaringRecord().isAnnotationPresent(OmitEmpty.class)
                && !component.getAnnotatedType().isAnnotationPresent(Nullable.class)
                && !(request && hasDefault);
    }

    private ObjectNode of(AnnotatedType type, boolean request) {
        if (type instanceof AnnotatedParameterizedType generic) {
            AnnotatedType last =
                    generic.getAnnotatedActualTypeArguments()[generic.getAnnotatedActualTypeArguments().length - 1];
            ObjectNode inner = last.isAnnotationPresent(Nullable.class)
                    ? of(last, request).put("nullable", true)
                    : of(last, request);
            Class<?> raw = (Class<?>) ((ParameterizedType) generic.getType()).getRawType();
            return raw == Optional.class ? inner : Map.class.isAssignableFrom(raw) ? map(inner) : list(inner);
        }
        Class<?> boxed = MethodType.methodType((Class<?>) type.getType()).wrap().returnType();
        if (TEXTS.contains(boxed) || boxed.isEnum()) {
            return of("text");
        } else if (boxed == Long.class) {
            return of("whole").put("format", "int64");
        } else if (Number.class.isAssignableFrom(boxed)) {
            return of(boxed == Integer.class ? "whole" : "number");
        } else if (boxed == Boolean.class
                || JsonNode.class.isAssignableFrom(boxed)
                || boxed == io.slipway.client.json.Json.class) {
            return of(boxed == Boolean.class ? "flag" : "object");
        }
        assertThat(boxed).as("a type in the body of a route").isRecord();
        return record(boxed, request);
    }

    private ObjectNode reference(String name, Object source, Supplier<ObjectNode> schema) {
        if (sources.putIfAbsent(name, source) == null) {
            named.put(name, schema.get());
        }
        assertThat(source).as("the only source of the schema %s", name).isEqualTo(sources.get(name));
        return Json.object().put("$ref", PREFIX + name);
    }

    private static ObjectNode list(ObjectNode item) {
        return type("array").set("items", item);
    }

    private static ObjectNode map(ObjectNode value) {
        return type("object").set("additionalProperties", value);
    }

    private static ObjectNode type(String type) {
        return Json.object().put("type", type);
    }
}
