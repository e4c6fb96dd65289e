package io.slipway.jobs.definition;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.slipway.marathonapi.ValidationFailure.Violation;
import io.slipway.marathonapi.catalogue.Catalogue;
import io.slipway.marathonapi.catalogue.Field;
import io.slipway.runtime.words.Suggestions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Reads the fields of an object in a request. Collects all problems instead of stopping at the first one. */
final class Fields {
    private final @Nullable String object;
    private final JsonNode json;
    private final String path;
    private final Findings findings;
    private final TreeSet<String> known = new TreeSet<>();

    /**
     * What was found in a request.
     *
     * @param violations why it is refused
     * @param remarks what is accepted, but probably a mistake
     */
    record Findings(List<Violation> violations, List<String> remarks) {
        Findings() {
            this(new ArrayList<>(), new ArrayList<>());
        }
    }

    /**
     * @param object its name in the catalogue, which has its fields and defaults; null if it is no part of a definition
     * @param path the path of the object, such as {@code /run}; empty for the whole request
     */
    Fields(@Nullable String object, JsonNode json, String path, Findings findings) {
        this.object = object;
        this.json = json;
        this.path = path;
        this.findings = findings;
        if (!json.isObject()) {
            findings.violations.add(
                    new Violation(path.isEmpty() ? "/" : path, "expected an object, got " + shown(json)));
        }
    }

    private static String shown(JsonNode value) {
        String text = value.toString();
        return text.length() <= 60 ? text : text.substring(0, 57) + "...";
    }

    void wrong(String name, String message) {
        findings.violations.add(new Violation(path + "/" + name, message));
    }

    private Field declared(String name) {
        return Catalogue.field(Objects.requireNonNull(object, name), name);
    }

    /** The fields of an object in this one. The name may end with an index, as in {@code schedules(0)}. */
    Fields inner(String name, JsonNode value) {
        return new Fields(declared(name.split("\\(", 2)[0]).object(), value, path + "/" + name, findings);
    }

    /** The value of a field; null if it is missing or JSON null. */
    @Nullable
    JsonNode get(String name) {
        known.add(object == null ? name : declared(name).name());
        JsonNode value = json.get(name);
        return value == null || value.isNull() ? null : value;
    }

    String text(String name, String otherwise) {
        JsonNode value = get(name);
        if (value == null) {
            return otherwise;
        }
        if (!value.isTextual()) {
            wrong(name, "expected a text, got " + shown(value));
            return otherwise;
        }
        return value.textValue();
    }

    String required(String name, String example) {
        if (get(name) == null && json.isObject()) {
            wrong(name, "is missing; expected a text such as " + example);
        }
        return text(name, "");
    }

    double number(String name, double least) {
        double otherwise = declared(name).number();
        JsonNode value = get(name);
        if (value == null) {
            return otherwise;
        }
        if (!value.isNumber() || !Double.isFinite(value.doubleValue()) || value.doubleValue() < least) {
            wrong(name, "expected a number, " + shown(least) + " or more, got " + shown(value));
            return otherwise;
        }
        return value.doubleValue();
    }

    private static String shown(double number) {
        return number == Math.rint(number) ? Long.toString((long) number) : Double.toString(number);
    }

    /** Returns 0 for a missing field without a default. */
    int whole(String name, int least) {
        int otherwise =
                declared(name).usual().isEmpty() ? 0 : (int) declared(name).number();
        JsonNode value = get(name);
        if (value == null) {
            return otherwise;
        }
        if (!value.isIntegralNumber() || !value.canConvertToInt() || value.intValue() < least) {
            wrong(name, "expected a whole number, " + least + " or more, got " + shown(value));
            return otherwise;
        }
        return value.intValue();
    }

    boolean flag(String name) {
        JsonNode value = get(name);
        if (value == null) {
            return Boolean.parseBoolean(declared(name).fallback());
        }
        if (!value.isBoolean()) {
            wrong(name, "expected true or false, got " + shown(value));
        }
        return value.booleanValue();
    }

    <E extends Enum<E>> E choice(String name, Class<E> type) {
        return choice(name, Enum.valueOf(type, declared(name).fallback()));
    }

    <E extends Enum<E>> E choice(String name, E otherwise) {
        JsonNode value = get(name);
        if (value == null || value.equals(TextNode.valueOf(""))) {
            return otherwise; // the dcos CLI sends an empty text for what it does not know
        }
        E[] all = otherwise.getDeclaringClass().getEnumConstants();
        for (E one : all) {
            if (value.isTextual() && one.name().equals(value.textValue().toUpperCase(Locale.ROOT))) {
                return one;
            }
        }
        wrong(name, "expected one of " + Arrays.toString(all) + ", got " + shown(value));
        return otherwise;
    }

    /** The elements of an array; none if it is missing. */
    List<JsonNode> list(String name) {
        JsonNode value = get(name);
        List<JsonNode> elements = new ArrayList<>();
        if (value != null && !value.isArray()) {
            wrong(name, "expected an array, got " + shown(value));
        } else if (value != null) {
            value.forEach(elements::add);
        }
        return elements;
    }

    Map<String, String> texts(String name) {
        Map<String, String> texts = new LinkedHashMap<>();
        JsonNode value = get(name);
        if (value != null && !value.isObject()) {
            wrong(name, "expected an object, got " + shown(value));
        } else if (value != null) {
            value.properties().forEach(entry -> {
                if (entry.getValue().isTextual()) {
                    texts.put(entry.getKey(), entry.getValue().textValue());
                } else {
                    wrong(name + "/" + entry.getKey(), "expected a text, got " + shown(entry.getValue()));
                }
            });
        }
        return texts;
    }

    /** Remarks on the fields that were not read: they are ignored, as in Metronome. */
    void done() {
        known.addAll(Catalogue.names(Objects.requireNonNull(object), Field::isOfResponses));
        json.fieldNames().forEachRemaining(name -> {
            if (!known.contains(name)) {
                String hint = Suggestions.nearest(name, known)
                        .map(near -> "; did you mean '" + near + "'?")
                        .orElse("");
                findings.remarks.add("unknown field " + path + "/" + name + " is ignored" + hint);
            }
        });
    }
}
