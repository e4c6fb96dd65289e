package io.slipway.pipeline.timeseries.core;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The tags of a point: names with one value each, sorted by name. Immutable.
 *
 * <p>As text, tags are {@code name=value} pairs joined with commas, in which a backslash escapes <code>\ , =
 * { }</code>. Tags are equal exactly if their texts are, so the text is used as a key.
 */
public final class Tags implements Comparable<Tags> {
    /** The prime of the 64-bit FNV hash. */
    private static final long HASH_FACTOR = 0x100000001b3L;

    /** No tags. */
    public static final Tags NONE = owning(new TreeMap<>());

    private final SortedMap<String, String> values;

    private Tags(SortedMap<String, String> values) {
        this.values = Collections.unmodifiableSortedMap(values);
    }

    /** Creates tags without copying {@code values}; the caller must not change it afterwards. */
    static Tags owning(SortedMap<String, String> values) {
        return new Tags(values);
    }

    /** Names and values, sorted by name. Unmodifiable. */
    public SortedMap<String, String> values() {
        return values;
    }

    /** The tags of a map. */
    public static Tags of(Map<String, String> values) {
        return new Tags(new TreeMap<>(values));
    }

    /** The value of the tag {@code name}, or null if there is none. */
    public @Nullable String get(String name) {
        return values.get(name);
    }

    /** Returns the tags whose names match {@code filter}. */
    public Tags filter(Predicate<String> filter) {
        var some = new TreeMap<>(values);
        some.keySet().removeIf(filter.negate());
        return new Tags(some);
    }

    /** Returns these tags and those of {@code other}, which take precedence. */
    public Tags merge(Tags other) {
        var all = new TreeMap<>(values);
        all.putAll(other.values);
        return new Tags(all);
    }

    /** The text for {@link #parse}. */
    public String text() {
        var out = new StringBuilder();
        values.forEach((name, value) -> {
            if (!out.isEmpty()) {
                out.append(',');
            }
            escapeTo(out, name);
            out.append('=');
            escapeTo(out, value);
        });
        return out.toString();
    }

    /**
     * Parses the result of {@link #text}.
     *
     * @throws IllegalArgumentException if {@code text} has another format
     */
    public static Tags parse(String text) {
        if (text.isEmpty()) {
            return NONE;
        }
        var found = new TreeMap<String, String>();
        forEach(text, found::put);
        return new Tags(found);
    }

    /** Passes the names and values that {@link #parse} would find, and throws the same. */
    public static void forEach(String text, BiConsumer<String, String> tags) {
        int from = 0;
        int sign = 0;
        int signs = 0;
        for (int i = 0; i <= text.length() && !text.isEmpty(); i++) {
            char c = i == text.length() ? ',' : text.charAt(i);
            if (c == '\\' && i + 1 < text.length()) {
                i++;
            } else if (c == '=') {
                sign = i;
                signs++;
            } else if (c == ',') {
                if (signs != 1) {
                    throw new IllegalArgumentException("tags '" + text
                            + "': expected name=value pairs joined with commas, got '" + text.substring(from, i) + "'");
                }
                tags.accept(unescape(text.substring(from, sign)), unescape(text.substring(sign + 1, i)));
                from = i + 1;
                signs = 0;
            }
        }
    }

    /** Passes each name in a result of {@link #text} to {@code names}, without parsing the values. */
    public static void forEachName(String text, Consumer<String> names) {
        int from = 0;
        boolean inName = true;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '\\') {
                i++;
            } else if (c == '=' && inName) {
                names.accept(unescape(text.substring(from, i)));
                inName = false;
            } else if (c == ',') {
                from = i + 1;
                inName = true;
            }
        }
    }

    /** A name or a value as it is written in {@link #text}. */
    public static String escaped(String text) {
        var out = new StringBuilder();
        escapeTo(out, text);
        return out.length() == text.length() ? text : out.toString();
    }

    /** Returns the value of a tag in a result of {@link #text}, both escaped; null if there is none. */
    public static @Nullable String find(String name, String text) {
        int from = 0;
        boolean wanted = false;
        for (int i = 0; i <= text.length(); i++) {
            char c = i == text.length() ? ',' : text.charAt(i);
            if (c == '\\') {
                i++;
            } else if (c == '=') {
                wanted = i - from == name.length() && text.startsWith(name, from);
                from = i + 1;
            } else if (c == ',') {
                if (wanted) {
                    return text.substring(from, i);
                }
                from = i + 1;
            }
        }
        return null;
    }

    /**
     * A hash of the names in a result of {@link #text}, to distinguish texts with different names without parsing them.
     */
    public static long hashOfNames(CharSequence text) {
        long hash = 0;
        boolean inName = true;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (inName) {
                hash = (hash ^ c) * HASH_FACTOR;
            }
            if (c == '\\') {
                i++;
                if (inName && i < text.length()) {
                    hash = (hash ^ text.charAt(i)) * HASH_FACTOR;
                }
            } else if (c == '=') {
                inName = false;
            } else if (c == ',') {
                inName = true;
            }
        }
        return hash;
    }

    /** A hash of any text, long enough to stand for it. */
    public static long hash(String text) {
        long hash = 0xcbf29ce484222325L;
        for (int i = 0; i < text.length(); i++) {
            hash = (hash ^ text.charAt(i)) * HASH_FACTOR;
        }
        return hash ^ hash >>> 32;
    }

    /** Continues {@link #hashOfNames} with a further name, escaped and with its {@code =}. */
    static long hashOfNames(long before, byte[] ascii, int from, int to) {
        long hash = before;
        for (int i = from; i < to; i++) {
            hash = (hash ^ ascii[i]) * HASH_FACTOR;
        }
        return hash;
    }

    @Override
    public int compareTo(Tags other) {
        return text().compareTo(other.text());
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other || (other instanceof Tags tags && values.equals(tags.values));
    }

    @Override
    public int hashCode() {
        return values.hashCode();
    }

    @Override
    public String toString() {
        return text();
    }

    static void escapeTo(StringBuilder out, String text) {
        int from = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '\\' || c == ',' || c == '=' || c == '{' || c == '}') {
                out.append(text, from, i).append('\\');
                from = i;
            }
        }
        if (from == 0) {
            out.append(text); // the usual case, copied at once
        } else {
            out.append(text, from, text.length());
        }
    }

    static String unescape(String text) {
        if (text.indexOf('\\') < 0) {
            return text;
        }
        var out = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            out.append(c == '\\' && i + 1 < text.length() ? text.charAt(++i) : c);
        }
        return out.toString();
    }
}
