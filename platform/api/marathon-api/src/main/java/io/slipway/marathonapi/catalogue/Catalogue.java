package io.slipway.marathonapi.catalogue;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The objects in the definitions of apps, pods, groups and jobs, from {@code fields.txt}. Thread-safe. */
public final class Catalogue {
    private static final Map<String, Entry> ENTRIES = read();
    private static final Map<String, Map<String, Field>> FIELDS = index();

    /** @param parts the objects whose fields it has besides its own */
    public record Entry(String name, String meaning, List<String> parts, List<Field> own) {}

    private Catalogue() {}

    /** In the order of the file. */
    public static List<Entry> entries() {
        return List.copyOf(ENTRIES.values());
    }

    /** The entry of an object such as {@code App}. */
    public static Entry entry(String name) {
        return Objects.requireNonNull(ENTRIES.get(name), name);
    }

    /** @throws IllegalStateException if the object has no such field */
    public static Field field(String object, String name) {
        Field field = fields(object).get(name);
        if (field == null) {
            throw new IllegalStateException("fields.txt lacks the field " + name + " of " + object);
        }
        return field;
    }

    /** The names of those fields of an object in the API that pass a test. */
    public static List<String> names(String object, Predicate<Field> test) {
        return fields(object).values().stream()
                .filter(field -> field.use() != Field.Use.SHORT && test.test(field))
                .map(Field::name)
                .toList();
    }

    static Map<String, Field> fields(String object) {
        return Objects.requireNonNull(FIELDS.get(object), object);
    }

    private static Map<String, Map<String, Field>> index() {
        Map<String, Map<String, Field>> all = new HashMap<>();
        for (String name : ENTRIES.keySet()) {
            all.put(name, Collections.unmodifiableMap(fieldsOf(name)));
        }
        return all;
    }

    private static Map<String, Field> fieldsOf(String name) {
        Map<String, Field> fields = new LinkedHashMap<>();
        entry(name).own.forEach(field -> fields.put(field.name(), field));
        entry(name).parts.forEach(part -> fieldsOf(part).forEach(fields::putIfAbsent));
        return fields;
    }

    private static Map<String, Entry> read() {
        Map<String, Entry> entries = new LinkedHashMap<>();
        List<Field> own = new ArrayList<>();
        for (List<String> row : Rows.of("fields.txt", "\\|")) {
            String first = row.get(0);
            if (first.startsWith("=")) {
                List<String> names =
                        List.of(first.substring(2).replace(" <", "").split(" "));
                own = new ArrayList<>();
                entries.put(
                        names.get(0),
                        new Entry(
                                names.get(0),
                                row.get(1),
                                names.subList(1, names.size()),
                                Collections.unmodifiableList(own)));
                continue;
            }
            int start = 0;
            while (!Character.isLetter(first.charAt(start))) {
                start++;
            }
            String marks = first.substring(0, start);
            boolean ofResponses = marks.contains("<");
            Field.Use use = marks.contains("*")
                    ? Field.Use.SHORT
                    : marks.contains("-") || ofResponses ? Field.Use.TOLERATED : Field.Use.ORDINARY;
            for (String name : first.substring(start).split(" ")) {
                own.add(new Field(
                        name, use, shape(row.get(1)), row.get(2), row.get(3), marks.contains("+"), ofResponses));
            }
        }
        return entries;
    }

    private static Shape shape(String text) {
        if (text.startsWith("[") && text.endsWith("]")) {
            return new Shape.ListOf(shape(text.substring(1, text.length() - 1)));
        }
        if (text.startsWith("{") && text.endsWith("}")) {
            return new Shape.MapOf(shape(text.substring(1, text.length() - 1)));
        }
        if (text.contains(" or ")) {
            return new Shape.Either(
                    Stream.of(text.split(" or ")).map(Catalogue::shape).toList());
        }
        if (text.startsWith("one of ")) {
            return new Shape.Choice(List.of(text.substring("one of ".length()).split(" ")));
        }
        return Character.isUpperCase(text.charAt(0))
                ? new Shape.Struct(text)
                : Shape.Plain.valueOf(text.toUpperCase(Locale.ROOT));
    }
}
