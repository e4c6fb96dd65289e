package io.slipway.yaml;

import io.slipway.runtime.text.TextException;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;

/**
 * A value of a YAML document, with its place. Scalars keep their spelling, because only their user knows whether {@code
 * 1.10} is a number or a version. Immutable.
 *
 * <p>Asking for another kind than it has throws a {@code TextException} with the line. Null counts as empty.
 */
public final class Yaml {
    /** What a value is. */
    public enum Kind {
        NULL("nothing"),
        /** A scalar without quotes, which may stand for a number or a boolean. */
        PLAIN("a single value"),
        STRING("a single value"),
        LIST("a list (- value)"),
        MAP("a mapping (name: value)");

        private final String words;

        Kind(String words) {
            this.words = words;
        }
    }

    private final Kind kind;
    private final Place place;
    private final String tag;
    private final String text;
    private final List<Yaml> items;
    private final Map<String, Yaml> fields;

    private Yaml(Kind kind, Place place, String tag, String text, List<Yaml> items, Map<String, Yaml> fields) {
        this.kind = kind;
        this.place = place;
        this.tag = tag;
        this.text = text;
        this.items = items;
        this.fields = fields;
    }

    /** Null. */
    public static Yaml nothing(Place place) {
        return nothing(place, "");
    }

    static Yaml nothing(Place place, String tag) {
        return new Yaml(Kind.NULL, place, tag, "", List.of(), Map.of());
    }

    /** A string in the place of this value. */
    public Yaml withText(String value) {
        return new Yaml(Kind.STRING, place, tag, value, List.of(), Map.of());
    }

    /** A scalar without quotes in the place of this value. */
    public Yaml withPlain(String value) {
        return new Yaml(Kind.PLAIN, place, tag, value, List.of(), Map.of());
    }

    /** A list in the place of this value. */
    public Yaml withItems(Collection<Yaml> values) {
        return new Yaml(Kind.LIST, place, tag, "", List.copyOf(values), Map.of());
    }

    /** A mapping in the place of this value. */
    public Yaml withFields(Map<String, Yaml> values) {
        return new Yaml(Kind.MAP, place, tag, "", List.of(), Collections.unmodifiableMap(new LinkedHashMap<>(values)));
    }

    /** This mapping with a field added or replaced. */
    public Yaml with(String name, Yaml value) {
        Map<String, Yaml> all = new LinkedHashMap<>(fields());
        all.put(name, value);
        return withFields(all);
    }

    /** This mapping with a string added or replaced. */
    public Yaml with(String name, String value) {
        return with(name, get(name).withText(value));
    }

    /** This mapping without a field. */
    public Yaml without(String name) {
        Map<String, Yaml> all = new LinkedHashMap<>(fields());
        all.remove(name);
        return withFields(all);
    }

    /** This mapping with a field changed, if that is not null. */
    public Yaml change(String name, UnaryOperator<Yaml> change) {
        return has(name) ? with(name, change.apply(get(name))) : this;
    }

    /** This list with each item changed. */
    public Yaml mapItems(UnaryOperator<Yaml> change) {
        return withItems(items().stream().map(change).toList());
    }

    /** This mapping with each value changed. */
    public Yaml mapFields(BiFunction<String, Yaml, Yaml> change) {
        Map<String, Yaml> all = new LinkedHashMap<>(fields());
        all.replaceAll(change);
        return withFields(all);
    }

    /** This value with each scalar in it changed, at any depth. */
    public Yaml mapScalars(UnaryOperator<Yaml> change) {
        return switch (kind) {
            case NULL -> this;
            case PLAIN, STRING -> change.apply(this);
            case LIST -> mapItems(item -> item.mapScalars(change));
            case MAP -> mapFields((name, value) -> value.mapScalars(change));
        };
    }

    public Kind kind() {
        return kind;
    }

    /** For the value of a field, the line of its name. */
    public Place place() {
        return place;
    }

    /** Returns the line of {@link #place}. */
    public int line() {
        return place.line();
    }

    /** Such as {@code !reset}; empty without one. */
    public String tag() {
        return tag;
    }

    public boolean isNull() {
        return kind == Kind.NULL;
    }

    public boolean isScalar() {
        return kind == Kind.PLAIN || kind == Kind.STRING;
    }

    public boolean isList() {
        return kind == Kind.LIST;
    }

    public boolean isMap() {
        return kind == Kind.MAP;
    }

    /** A scalar as it was written. */
    public String text() {
        expect(isScalar() ? kind : Kind.STRING);
        return text;
    }

    /** A scalar as it was written, or {@code otherwise} if it is empty. */
    public String text(String otherwise) {
        return text().isEmpty() ? otherwise : text;
    }

    /** The scalars of a list. */
    public List<String> texts() {
        return items().stream().map(Yaml::text).toList();
    }

    public List<Yaml> items() {
        expect(Kind.LIST);
        return items;
    }

    /** In the order of the file. */
    public Map<String, Yaml> fields() {
        expect(Kind.MAP);
        return fields;
    }

    /** Whether the field exists and is not null. */
    public boolean has(String name) {
        return !get(name).isNull();
    }

    /** The value below these names. A missing one is null, in the place of its parent. */
    public Yaml get(String... names) {
        Yaml value = this;
        for (String name : names) {
            value = value.fields().getOrDefault(name, nothing(value.place));
        }
        return value;
    }

    /** An exception with the line of this value. */
    public TextException wrong(String cause) {
        return place.wrong(cause);
    }

    private void expect(Kind expected) {
        if (kind != expected && kind != Kind.NULL) {
            throw wrong("expected " + expected.words + ", but found " + (isScalar() ? "'" + text + "'" : kind.words)
                    + (expected == Kind.STRING ? "; put it in quotes if it is text" : ""));
        }
    }
}
