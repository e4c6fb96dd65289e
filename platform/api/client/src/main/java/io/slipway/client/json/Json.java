package io.slipway.client.json;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A JSON value, or a missing one. Immutable; objects keep the order of their fields. Accessors never fail: for a value
 * of another type they return an empty result, and a field of a missing value is also missing.
 */
public final class Json {
    /** A missing value, such as an absent field. */
    public static final Json MISSING = new Json(null);

    /** The value {@code null}. */
    public static final Json NULL = new Json(Literal.NULL);

    private enum Literal {
        NULL
    }

    private final @Nullable Object value;

    private Json(@Nullable Object value) {
        this.value = value;
    }

    /** @throws JsonException if the bytes are not a single JSON value in UTF-8 */
    public static Json parse(byte[] utf8) {
        return JsonText.parse(utf8);
    }

    /** @throws JsonException if the text is not a single JSON value */
    public static Json parse(String text) {
        return JsonText.parse(text);
    }

    public static Json of(String text) {
        return new Json(text);
    }

    public static Json of(long number) {
        return new Json(BigDecimal.valueOf(number));
    }

    /** A number with its original precision. */
    public static Json of(BigDecimal number) {
        return new Json(number);
    }

    public static Json of(boolean flag) {
        return new Json(flag);
    }

    public static Json array(List<Json> items) {
        return new Json(List.copyOf(items));
    }

    /** An array of records. */
    public static Json records(List<? extends JsonRecord> items) {
        return RecordMapper.write(items);
    }

    /** An object of numbers. */
    public static Json numbers(Map<String, ? extends Number> fields) {
        return RecordMapper.write(fields);
    }

    /** An array of strings. */
    public static Json texts(List<String> items) {
        return array(items.stream().map(Json::of).toList());
    }

    /** An object with the fields in the order of the map. */
    public static Json object(Map<String, Json> fields) {
        return new Json(Collections.unmodifiableMap(new LinkedHashMap<>(fields)));
    }

    /** An empty object; add fields with {@link #with}. */
    public static Json object() {
        return object(Map.of());
    }

    /** Returns a copy with an added or replaced field. A missing {@code field} removes it. */
    public Json with(String name, Json field) {
        Map<String, Json> more = new LinkedHashMap<>(fields());
        if (field.isMissing()) {
            more.remove(name);
        } else {
            more.put(name, field);
        }
        return object(more);
    }

    public Json with(String name, String text) {
        return with(name, of(text));
    }

    public Json with(String name, long number) {
        return with(name, of(number));
    }

    public Json with(String name, boolean flag) {
        return with(name, of(flag));
    }

    /** The field {@code name}, or {@link #MISSING}. */
    public Json get(String name) {
        Json field = fields().get(name);
        return field == null ? MISSING : field;
    }

    /** The field at the end of {@code path}, or {@link #MISSING}. */
    public Json at(String... path) {
        Json found = this;
        for (String name : path) {
            found = found.get(name);
        }
        return found;
    }

    /** The items of an array; empty for other values. */
    public List<Json> items() {
        List<Json> items = new ArrayList<>();
        if (value instanceof List<?> list) {
            list.forEach(item -> items.add((Json) item));
        }
        return items;
    }

    /** The strings in an array. */
    public List<String> texts() {
        return items().stream().flatMap(item -> item.text().stream()).toList();
    }

    /** The fields of an object in order; empty for other values. */
    @SuppressWarnings("unchecked") // all maps are created by object()
    public Map<String, Json> fields() {
        return value instanceof Map<?, ?> ? (Map<String, Json>) value : Map.of();
    }

    /** The value of a string; empty for other values. */
    public Optional<String> text() {
        return value instanceof String text ? Optional.of(text) : Optional.empty();
    }

    /** The value of a string, or {@code otherwise}. */
    public String text(String otherwise) {
        return text().orElse(otherwise);
    }

    /** The value of a number; empty for other values. */
    public Optional<BigDecimal> number() {
        return value instanceof BigDecimal number ? Optional.of(number) : Optional.empty();
    }

    /** The integer part of a number, or {@code otherwise}. */
    public long number(long otherwise) {
        return number().map(BigDecimal::longValue).orElse(otherwise);
    }

    /** The value of a number, or {@code otherwise}. */
    public double decimal(double otherwise) {
        return number().map(BigDecimal::doubleValue).orElse(otherwise);
    }

    /** The value of a boolean; empty for other values. */
    public Optional<Boolean> flag() {
        return value instanceof Boolean flag ? Optional.of(flag) : Optional.empty();
    }

    /** The value of a boolean, or {@code otherwise}. */
    public boolean flag(boolean otherwise) {
        return flag().orElse(otherwise);
    }

    /**
     * Reads an object as a record of the API.
     *
     * @throws JsonException if a field is missing, or has another type
     */
    public <T extends Record> T as(Class<T> type) {
        return type.cast(Objects.requireNonNull(RecordMapper.read(this, type, "")));
    }

    /** Databind writes a tree in a server's record as this value. */
    @JsonValue
    @Nullable
    Object value() {
        return value == Literal.NULL ? null : value;
    }

    /** Databind reads a tree in a server's record with this. */
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    static Json ofValue(Object value) {
        return RecordMapper.write(value);
    }

    public boolean isMissing() {
        return value == null;
    }

    public boolean isObject() {
        return value instanceof Map<?, ?>;
    }

    public boolean isArray() {
        return value instanceof List<?>;
    }

    /** The JSON text on one line; {@code null} for a missing value. */
    @Override
    public String toString() {
        return JsonText.write(this, false);
    }

    /** The JSON text with an indentation of two spaces. */
    public String pretty() {
        return JsonText.write(this, true);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Json json && Objects.equals(value, json.value);
    }

    @Override
    public int hashCode() {
        return Objects.hashCode(value);
    }
}
