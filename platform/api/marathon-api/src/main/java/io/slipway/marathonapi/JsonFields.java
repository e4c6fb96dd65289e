package io.slipway.marathonapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.marathonapi.catalogue.Catalogue;
import io.slipway.marathonapi.catalogue.Field;
import io.slipway.marathonapi.catalogue.Shape;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads the fields of one JSON object. For a value of the wrong type it records a problem and returns the default, so
 * one pass finds all problems. Every field that is read counts as known; {@link #done} reports the others. The error
 * keys are those of Marathon.
 *
 * <p>An object of a definition is read through the {@link Catalogue}, which has its fields, defaults and choices.
 */
final class JsonFields {
    private static final Map<String, String> PROTECTIONS =
            Map.of("login", "HAPROXY_0_LOGIN", "allow", "HAPROXY_0_BACKEND_NETWORK_ALLOWED_ACL");

    private final JsonNode node;
    private final String path;
    private final Findings findings;
    private final Set<String> known = new LinkedHashSet<>();
    private final boolean isObject;
    private final @Nullable String object;

    /** For an object that is no part of a definition. */
    JsonFields(JsonNode node, String path, Findings findings) {
        this(null, node, path, findings);
    }

    /** @param object its name in the catalogue */
    JsonFields(@Nullable String object, JsonNode node, String path, Findings findings) {
        this.object = object;
        this.isObject = node.isObject();
        if (isObject) {
            this.node = node;
        } else {
            ExpectedType.OBJECT.notMet(path, node, findings);
            this.node = JsonNodeFactory.instance.objectNode();
        }
        this.path = path;
        this.findings = findings;
    }

    private Field declared(String name) {
        return Catalogue.field(Objects.requireNonNull(object, name), name);
    }

    private JsonFields inner(String name, JsonNode value, String at) {
        return new JsonFields(object == null ? null : declared(name).object(), value, at, findings);
    }

    String path() {
        return path;
    }

    /** The value of {@code name}; null if it is missing or {@code null}. The name counts as known from then on. */
    @Nullable
    JsonNode get(String name) {
        known.add(object == null ? name : declared(name).name());
        JsonNode value = node.get(name);
        return value == null || value.isNull() ? null : value;
    }

    boolean has(String name) {
        return get(name) != null;
    }

    void wrong(String name, String message) {
        findings.wrong(path + "/" + name, message);
    }

    private void mistyped(String name, JsonNode value, ExpectedType expected) {
        expected.notMet(path + "/" + name, value, findings);
    }

    @Nullable
    String text(String name) {
        JsonNode value = get(name);
        return value == null ? null : text(value, path + "/" + name, findings);
    }

    /**
     * The text of {@code value}; null if it has another type. Files, arguments and variables cannot contain a NUL
     * character.
     */
    static @Nullable String text(JsonNode value, String at, Findings findings) {
        if (!value.isTextual()) {
            ExpectedType.TEXT.notMet(at, value, findings);
            return null;
        }
        checkText(value.textValue(), at, findings);
        return value.textValue();
    }

    static void checkText(String text, String at, Findings findings) {
        if (text.indexOf('\0') >= 0) {
            findings.broken(at, "must not contain a NUL character");
        }
    }

    String text(String name, String otherwise) {
        String value = text(name);
        return value == null ? otherwise : value;
    }

    String textOrDefault(String name) {
        return text(name, declared(name).fallback());
    }

    /** Reports that the required field {@code name} is missing, unless the whole value has the wrong type. */
    void missing(String name) {
        if (isObject) {
            wrong(name, "error.path.missing");
        }
    }

    String required(String name) {
        if (!has(name)) {
            missing(name);
        }
        return text(name, "");
    }

    boolean flagOrDefault(String name) {
        return flag(name, Boolean.parseBoolean(declared(name).fallback()));
    }

    boolean flag(String name, boolean otherwise) {
        Boolean value = flag(name);
        return value == null ? otherwise : value;
    }

    @Nullable
    Boolean flag(String name) {
        JsonNode value = get(name);
        if (value != null && !value.isBoolean()) {
            mistyped(name, value, ExpectedType.FLAG);
            return null;
        }
        return value == null ? null : value.booleanValue();
    }

    double number(String name, double otherwise) {
        Double value = number(name);
        return value == null ? otherwise : value;
    }

    @Nullable
    Double number(String name) {
        JsonNode value = get(name);
        if (value != null && !value.isNumber()) {
            mistyped(name, value, ExpectedType.NUMBER);
            return null;
        }
        return value == null ? null : value.doubleValue();
    }

    int integerOrDefault(String name) {
        return integer(name, (int) declared(name).number());
    }

    int integer(String name, int otherwise) {
        Integer value = integer(name);
        return value == null ? otherwise : value;
    }

    @Nullable
    Integer integer(String name) {
        JsonNode value = get(name);
        if (value == null) {
            return null;
        }
        if (!isInteger(value)) {
            mistyped(name, value, ExpectedType.WHOLE_NUMBER);
            return null;
        }
        return value.intValue();
    }

    /** Whether the value is a whole number; {@code 3.0} is one too. */
    static boolean isInteger(JsonNode value) {
        return value.isNumber() && value.doubleValue() == Math.rint(value.doubleValue()) && value.canConvertToInt();
    }

    @Nullable
    Long longInteger(String name) {
        JsonNode value = get(name);
        if (value == null) {
            return null;
        }
        if (!value.isNumber()) {
            mistyped(name, value, ExpectedType.WHOLE_NUMBER);
            return null;
        }
        if (value.doubleValue() != Math.rint(value.doubleValue()) || !value.canConvertToLong()) {
            wrong(name, "error.expected.long");
            return null;
        }
        return value.longValue();
    }

    /** A number that must be at least {@code least}. */
    int atLeast(int least, String name, int otherwise) {
        int value = integer(name, otherwise);
        if (value < least) {
            wrong(name, "is less than " + least);
            return otherwise;
        }
        return value;
    }

    /** A number that must be at least {@code least}. */
    double atLeast(double least, String name, double otherwise) {
        double value = number(name, otherwise);
        if (value < least) {
            wrong(name, "is less than " + JsonNumbers.text(least));
            return otherwise;
        }
        return value;
    }

    int atLeast(int least, String name) {
        return atLeast(least, name, (int) declared(name).number());
    }

    double atLeast(double least, String name) {
        return atLeast(least, name, declared(name).number());
    }

    /** One of the words that the catalogue has for the field. */
    String choice(String name) {
        Field field = declared(name);
        return choice(name, ((Shape.Choice) field.shape()).words(), field.fallback());
    }

    <E extends Enum<E>> E choice(String name, Class<E> type, E otherwise, Function<E, String> spelling) {
        String value = text(name);
        if (value == null) {
            return otherwise;
        }
        for (E candidate : type.getEnumConstants()) {
            if (spelling.apply(candidate).equalsIgnoreCase(value)) {
                spell(name, value, spelling.apply(candidate));
                return candidate;
            }
        }
        List<String> all = Arrays.stream(type.getEnumConstants()).map(spelling).toList();
        wrong(name, "error.unknown.enum.literal: '" + value + "' is not one of " + String.join(", ", all));
        return otherwise;
    }

    /** Marathon accepts enum values in any case. Stores the standard spelling in the JSON for later readers. */
    private void spell(String name, String value, String spelling) {
        if (!value.equals(spelling) && node.has(name) && node instanceof ObjectNode json) {
            json.put(name, spelling);
        }
    }

    /** One of the allowed texts; upper and lower case are treated alike. */
    String choice(String name, List<String> allowed, String otherwise) {
        String value = text(name, otherwise);
        for (String candidate : allowed) {
            if (candidate.equalsIgnoreCase(value)) {
                spell(name, value, candidate);
                return candidate;
            }
        }
        wrong(name, "error.unknown.enum.literal: '" + value + "' is not one of " + String.join(", ", allowed));
        return otherwise;
    }

    @Nullable
    Instant time(String name) {
        String value = text(name);
        if (value == null) {
            return null;
        }
        try {
            return Timestamps.parse(value);
        } catch (IllegalArgumentException e) {
            wrong(name, "error.expected.date.isoformat: " + e.getMessage());
            return null;
        }
    }

    /** The object {@code name}, read by {@code reader}; null if it is missing. */
    <T> @Nullable T object(String name, Function<JsonFields, T> reader) {
        JsonNode value = get(name);
        if (value == null) {
            return null;
        }
        JsonFields fields = inner(name, value, path + "/" + name);
        T result = reader.apply(fields);
        fields.done();
        return result;
    }

    /** The fields of the object {@code name}; a missing object counts as empty. Call {@link #done} when finished. */
    JsonFields part(String name) {
        JsonNode value = get(name);
        return inner(name, value == null ? JsonNodeFactory.instance.objectNode() : value, path + "/" + name);
    }

    /** The elements of the list {@code name}; empty if it is missing. */
    <T> List<T> list(String name, BiFunction<JsonNode, String, @Nullable T> reader) {
        List<T> result = new ArrayList<>();
        JsonNode value = get(name);
        if (value == null) {
            return result;
        }
        if (!value.isArray()) {
            mistyped(name, value, ExpectedType.LIST);
            return result;
        }
        for (int i = 0; i < value.size(); i++) {
            T element = reader.apply(value.get(i), path + "/" + name + "(" + i + ")");
            if (element != null) {
                result.add(element);
            }
        }
        return result;
    }

    <T> List<T> objects(String name, Function<JsonFields, T> reader) {
        return list(name, (element, at) -> {
            JsonFields fields = inner(name, element, at);
            T result = reader.apply(fields);
            fields.done();
            return result;
        });
    }

    List<String> texts(String name) {
        return list(name, (element, at) -> text(element, at, findings));
    }

    List<Integer> integers(String name) {
        return list(name, (element, at) -> {
            if (!isInteger(element)) {
                ExpectedType.WHOLE_NUMBER.notMet(at, element, findings);
                return null;
            }
            return element.intValue();
        });
    }

    Map<String, String> textMap(String name) {
        return map(name, (value, at) -> text(value, at, findings));
    }

    <T> Map<String, T> map(String name, BiFunction<JsonNode, String, @Nullable T> reader) {
        Map<String, T> result = new LinkedHashMap<>();
        JsonNode value = get(name);
        if (value == null) {
            return result;
        }
        if (!value.isObject()) {
            mistyped(name, value, ExpectedType.OBJECT);
            return result;
        }
        value.properties().forEach(entry -> {
            T read = reader.apply(entry.getValue(), path + "/" + name + "/" + entry.getKey());
            if (read != null) {
                result.put(entry.getKey(), read);
            }
        });
        return result;
    }

    /** Accepts these fields without using them. */
    void ignore(List<String> names) {
        known.addAll(names);
    }

    /** Reports every field that was not read. */
    void done() {
        node.fieldNames().forEachRemaining(name -> {
            if (!known.contains(name) && isProtection(name)) {
                wrong(
                        name,
                        "is of the short form, and the API would leave the app open without it;"
                                + " use 'slipway deploy', or the label " + PROTECTIONS.get(name));
            } else if (name.equals("volumes")
                    && "App".equals(object)
                    && !node.path(name).isEmpty()) {
                wrong(
                        name,
                        "is of the short form, and the API would run the app without its volumes;"
                                + " use 'slipway deploy', or container.volumes");
            } else if (!known.contains(name)) {
                findings.unknown(UnknownField.of(path, name, known));
            }
        });
    }

    /** Whether a field was meant to keep clients out of an app or pod that a load balancer serves. */
    private boolean isProtection(String name) {
        return PROTECTIONS.containsKey(name)
                && node.hasNonNull(name)
                && node.path("labels")
                        .propertyStream()
                        .anyMatch(label -> label.getKey().startsWith(AppDefinition.BALANCER_LABELS));
    }

    /** A copy with the known fields that have a value. */
    ObjectNode knownFields() {
        ObjectNode copy = JsonNodeFactory.instance.objectNode();
        node.properties().forEach(entry -> {
            if (known.contains(entry.getKey()) && !entry.getValue().isNull()) {
                copy.set(entry.getKey(), entry.getValue());
            }
        });
        return copy;
    }

    Findings findings() {
        return findings;
    }
}
