package io.slipway.packages.options;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.Error;
import io.slipway.runtime.words.Suggestions;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Describes a validation error: the option, its value and the expected one. The fields are those of Cosmos' validator,
 * so that its clients can show them.
 */
final class OptionError {
    private static final int VALUE_SHOWN = 100;
    private static final Pattern ONE_CLASS = Pattern.compile("\\^\\[((?:A-Z)?a-z0-9[ ,./:@_+]*-?)][*+]\\$");

    private OptionError() {}

    /** An error of one of Slipway's own keywords. */
    static ObjectNode of(String keyword, String pointer, String problem) {
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("level", "error");
        json.putObject("instance").put("pointer", pointer);
        return json.put("domain", "validation")
                .put("keyword", keyword)
                .put("message", "option '" + dotted(pointer) + "' " + problem);
    }

    static ObjectNode describe(
            Error error, String pointer, JsonNode value, String schemaPointer, JsonNode expectation, JsonNode parent) {
        String keyword = Objects.requireNonNullElse(error.getKeyword(), "");
        String property = Objects.requireNonNullElse(error.getProperty(), "");
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("level", "error");
        json.putObject("schema").put("loadingURI", "#").put("pointer", upTo(schemaPointer));
        json.putObject("instance").put("pointer", pointer);
        json.put("domain", "validation").put("keyword", keyword);
        switch (keyword) {
            case "additionalProperties" -> json.putArray("unwanted").add(property);
            case "required" -> json.putArray("missing").add(property);
            case "type" -> {
                json.put("found", typeOf(value));
                json.putArray("expected").addAll(types(expectation));
            }
            default -> json.set("expected", expectation.deepCopy());
        }
        return json.put("message", message(error, keyword, property, pointer, value, expectation, parent));
    }

    private static String message(
            Error error,
            String keyword,
            String property,
            String pointer,
            JsonNode value,
            JsonNode expectation,
            JsonNode parent) {
        String field = dotted(pointer);
        if (parent.path(OptionRules.EXPECTED).isTextual()) {
            return (field.isEmpty() ? "" : is(field, value) + ", ") + "expected "
                    + parent.path(OptionRules.EXPECTED).asText();
        }
        return switch (keyword) {
            case "additionalProperties" ->
                "unknown option '" + join(field, property) + "'" + shown(value.path(property)) + ", expected "
                        + known(parent, property);
            case "required" -> "option '" + join(field, property) + "' is missing, it is required";
            case "type" -> is(field, value) + " (" + typeOf(value) + "), expected " + words(expectation);
            case "minimum" ->
                is(field, value) + ", expected "
                        + (parent.path("exclusiveMinimum").asBoolean() ? "more than " : "at least ") + expectation;
            case "maximum" ->
                is(field, value) + ", expected "
                        + (parent.path("exclusiveMaximum").asBoolean() ? "less than " : "at most ") + expectation;
            case "enum" -> is(field, value) + ", expected one of " + list(expectation);
            case "pattern" -> is(field, value) + ", expected " + form(expectation.asText(), parent);
            case "minLength" -> is(field, value) + ", expected at least " + expectation + " characters";
            case "maxLength" -> is(field, value) + ", expected at most " + expectation + " characters";
            case "minItems" -> is(field, value) + ", expected at least " + expectation + " items";
            case "maxItems" -> is(field, value) + ", expected at most " + expectation + " items";
            case "multipleOf" -> is(field, value) + ", expected a multiple of " + expectation;
            default -> is(field, value) + ": " + error.getMessage();
        };
    }

    /** A pattern in words. The field {@code expected} of the error still has the pattern itself. */
    private static String form(String pattern, JsonNode schema) {
        Matcher simple = ONE_CLASS.matcher(pattern);
        if (simple.matches()) {
            String signs = simple.group(1).replaceAll("A-Z|a-z|0-9", "");
            return "only " + (pattern.contains("A-Z") ? "letters" : "lower-case letters") + " and digits"
                    + (signs.isEmpty() ? "" : ", and the characters '" + signs + "'");
        }
        if (pattern.contains("[a-z0-9-]+(/[a-z0-9-]+)*")) {
            return "a path of lower-case letters, digits and '-', such as " + (pattern.startsWith("^/[") ? "/" : "")
                    + "shop/db";
        }
        return schema.path("description").isTextual()
                ? "a value as its description says: "
                        + schema.path("description").asText().replaceFirst("\\.$", "")
                : "a match of the regular expression " + pattern;
    }

    private static String is(String field, JsonNode value) {
        return (field.isEmpty() ? "the options are " : "option '" + field + "' is ") + shortened(value.toString());
    }

    private static String shown(JsonNode value) {
        return value.isMissingNode() ? "" : " (value " + shortened(value.toString()) + ")";
    }

    private static String known(JsonNode parent, String unknown) {
        List<String> names = new ArrayList<>();
        parent.path("properties").fieldNames().forEachRemaining(names::add);
        if (names.isEmpty()) {
            return "no option here";
        }
        return "one of " + String.join(", ", names)
                + Suggestions.nearest(unknown, names)
                        .map(name -> "; did you mean '" + name + "'?")
                        .orElse("");
    }

    private static String words(JsonNode types) {
        return String.join(" or ", types(types).stream().map(JsonNode::asText).toList());
    }

    private static List<JsonNode> types(JsonNode expectation) {
        List<JsonNode> types = new ArrayList<>();
        if (expectation.isArray()) {
            expectation.forEach(types::add);
        } else {
            types.add(expectation);
        }
        return types;
    }

    private static String list(JsonNode values) {
        List<String> texts = new ArrayList<>();
        values.forEach(value -> texts.add(value.toString()));
        return String.join(", ", texts);
    }

    private static String typeOf(JsonNode value) {
        return switch (value.getNodeType()) {
            case NUMBER -> value.isIntegralNumber() ? "integer" : "number";
            default -> value.getNodeType().name().toLowerCase(Locale.ROOT);
        };
    }

    private static String shortened(String text) {
        return text.length() <= VALUE_SHOWN ? text : text.substring(0, VALUE_SHOWN) + "...";
    }

    private static String join(String field, String property) {
        return field.isEmpty() ? property : field + "." + property;
    }

    private static String dotted(String pointer) {
        return pointer.isEmpty()
                ? ""
                : pointer.substring(1).replace('/', '.').replace("~1", "/").replace("~0", "~");
    }

    private static String upTo(String schemaPointer) {
        int slash = schemaPointer.lastIndexOf('/');
        return slash <= 0 ? "" : schemaPointer.substring(0, slash);
    }
}
