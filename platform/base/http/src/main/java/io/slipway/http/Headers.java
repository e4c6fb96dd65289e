package io.slipway.http;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Header fields in order; names are case-insensitive (RFC 9110 section 5.1). Immutable. */
public final class Headers {
    /** No fields. */
    public static final Headers NONE = new Headers(List.of());

    private final List<Field> fields;

    private Headers(List<Field> fields) {
        this.fields = fields;
    }

    /** Creates fields from alternating names and values. */
    public static Headers of(String... namesAndValues) {
        List<Field> fields = new ArrayList<>(namesAndValues.length / 2);
        for (int i = 0; i < namesAndValues.length; i += 2) {
            fields.add(new Field(namesAndValues[i], namesAndValues[i + 1]));
        }
        return new Headers(fields);
    }

    /** Collects the fields that {@code source} passes to its consumer. */
    public static Headers gather(Consumer<BiConsumer<String, String>> source) {
        List<Field> fields = new ArrayList<>();
        source.accept((name, value) -> fields.add(new Field(name, value)));
        return new Headers(fields);
    }

    /** Adds a field. */
    public Headers with(String name, String value) {
        List<Field> more = new ArrayList<>(fields);
        more.add(new Field(name, value));
        return new Headers(more);
    }

    /** Removes the fields whose name, in lower case, matches. */
    public Headers without(Predicate<String> names) {
        return new Headers(fields.stream()
                .filter(field -> !names.test(field.name.toLowerCase(Locale.ROOT)))
                .toList());
    }

    /** The first value of the field {@code name}. */
    public Optional<String> first(String name) {
        for (Field field : fields) {
            if (field.name.equalsIgnoreCase(name)) {
                return Optional.of(field.value);
            }
        }
        return Optional.empty();
    }

    /** All values of the field {@code name}, in order. */
    public List<String> all(String name) {
        return fields.stream()
                .filter(field -> field.name.equalsIgnoreCase(name))
                .map(Field::value)
                .toList();
    }

    /** Passes every field to {@code consumer}, in order. */
    public void forEach(BiConsumer<String, String> consumer) {
        fields.forEach(field -> consumer.accept(field.name, field.value));
    }

    @Override
    public String toString() {
        return fields.toString();
    }

    private record Field(String name, String value) {}
}
