package io.slipway.json;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A part of a JSON tree that is being read, with the path to it. What is missing or has the wrong type is a {@link
 * JsonException} that names the path and shows the value.
 */
public record JsonPart(JsonNode json, String path) {
    private static final BigDecimal NANOS = BigDecimal.valueOf(1_000_000_000);
    private static final BigDecimal MAX_SECONDS = BigDecimal.valueOf(Long.MAX_VALUE / 1_000_000_000);

    /** The whole tree. */
    public static JsonPart root(JsonNode json) {
        return new JsonPart(json, "");
    }

    /** An error at this place. */
    public JsonException wrong(String problem) {
        return new JsonException(path, problem);
    }

    /** The field {@code name}; null when absent or JSON null. */
    public @Nullable JsonPart find(String name) {
        if (!json.isObject()) {
            throw wrong("expected an object, got " + shown());
        }
        JsonNode field = json.get(name);
        return field == null || field.isNull() ? null : new JsonPart(field, path.isEmpty() ? name : path + "." + name);
    }

    /** The field {@code name}, which must be there. */
    public JsonPart get(String name) {
        JsonPart found = find(name);
        if (found == null) {
            throw wrong("the field '" + name + "' is missing");
        }
        return found;
    }

    /** The field {@code name} read by {@code reader}, or {@code otherwise} when absent. */
    public <T> T get(String name, Function<JsonPart, T> reader, T otherwise) {
        JsonPart found = find(name);
        return found == null ? otherwise : reader.apply(found);
    }

    /** The field {@code name} read by {@code reader}, or null when absent. */
    public <T> @Nullable T maybe(String name, Function<JsonPart, T> reader) {
        JsonPart found = find(name);
        return found == null ? null : reader.apply(found);
    }

    /** The elements of the array {@code name}; none when absent. */
    public <T> List<T> list(String name, Function<JsonPart, T> reader) {
        JsonPart found = find(name);
        return found == null ? List.of() : found.elements(reader);
    }

    /** The elements of this array. */
    public <T> List<T> elements(Function<JsonPart, T> reader) {
        if (!json.isArray()) {
            throw wrong("expected an array, got " + shown());
        }
        List<T> elements = new ArrayList<>(json.size());
        for (int i = 0; i < json.size(); i++) {
            elements.add(reader.apply(new JsonPart(json.get(i), path + "[" + i + "]")));
        }
        return elements;
    }

    /** A string. */
    public String text() {
        if (!json.isTextual()) {
            throw wrong("expected a string, got " + shown());
        }
        return json.textValue();
    }

    /** A boolean. */
    public boolean bool() {
        if (!json.isBoolean()) {
            throw wrong("expected true or false, got " + shown());
        }
        return json.booleanValue();
    }

    /** A number, also as a string. */
    public BigDecimal decimal() {
        try {
            return json.isTextual() ? new BigDecimal(json.textValue()) : number();
        } catch (NumberFormatException e) {
            throw wrong("expected a number, got " + shown());
        }
    }

    private BigDecimal number() {
        if (!json.isNumber() || (json.isFloatingPointNumber() && !Double.isFinite(json.doubleValue()))) {
            throw wrong("expected a number, got " + shown());
        }
        return json.decimalValue();
    }

    /** A whole number, also as a string. */
    public long whole() {
        try {
            return decimal().longValueExact();
        } catch (ArithmeticException e) {
            throw wrong("expected a whole number, got " + shown());
        }
    }

    /** The same, of 32 bits. */
    public int wholeInt() {
        long value = whole();
        if (value != (int) value) {
            throw wrong("expected a whole number of 32 bits, got " + shown());
        }
        return (int) value;
    }

    /** Seconds, possibly fractional. */
    public Duration seconds() {
        BigDecimal seconds = decimal();
        if (seconds.signum() < 0) {
            throw wrong("expected seconds, 0 or more, got " + shown());
        }
        return Duration.ofNanos(seconds.min(MAX_SECONDS).multiply(NANOS).longValue());
    }

    /** Seconds since the epoch, kept to the millisecond. */
    public Instant epochSeconds() {
        return Instant.ofEpochMilli(decimal()
                .movePointRight(3)
                .setScale(0, java.math.RoundingMode.HALF_EVEN)
                .longValue());
    }

    /** A time in ISO 8601, in UTC. */
    public Instant isoTime() {
        try {
            return Instant.parse(text());
        } catch (java.time.format.DateTimeParseException e) {
            throw wrong("expected a time such as 2026-01-31T12:00:00Z, got " + shown());
        }
    }

    /** Bytes in base64. */
    public byte[] base64() {
        try {
            return Base64.getDecoder().decode(text().strip()); // Python ends it with a line break
        } catch (IllegalArgumentException e) {
            throw wrong("expected base64, got " + shown());
        }
    }

    /** The constant with this name. */
    public <E extends Enum<E>> E choice(Class<E> type) {
        String name = text();
        for (E constant : type.getEnumConstants()) {
            if (constant.name().equals(name)) {
                return constant;
            }
        }
        throw wrong("'" + name + "' is not one of " + Arrays.toString(type.getEnumConstants()));
    }

    /** Runs {@code make}. What it throws about its arguments becomes an error at this place. */
    public <T> T checked(java.util.function.Supplier<T> make) {
        try {
            return make.get();
        } catch (JsonException e) {
            throw e; // it has its own path
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw wrong(String.valueOf(e.getMessage()));
        }
    }

    /** What {@code reader} makes of this part. */
    public <T> T as(Function<JsonPart, T> reader) {
        return reader.apply(this);
    }

    private String shown() {
        String text = json.toString();
        return text.length() <= 80 ? text : text.substring(0, 77) + "...";
    }
}
