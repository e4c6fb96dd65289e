package io.slipway.pipeline.timeseries.model;

import java.util.Arrays;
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
    public static final Tags NONE = new Tags(new String[0]);

    /** Names and values in turn. Most tags are written and dropped, so the other two forms are made when needed. */
    private final String[] pairs;

    private @Nullable String text;
    private @Nullable SortedMap<String, String> values;

    private Tags(String[] pairs) {
        this.pairs = pairs;
    }

    /** Collects tags in any order, fastest if it is that of their names. Not thread-safe. */
    public static final class Builder {
        private String[] pairs = new String[16];
        private int length;

        /** Adds a tag. Returns false if it replaces one with this name. */
        public boolean put(String name, String value) {
            int at = length;
            while (at > 0 && pairs[at - 2].compareTo(name) >= 0) {
                at -= 2;
            }
            boolean isNew = at == length || !pairs[at].equals(name);
            if (isNew) {
                pairs = length < pairs.length ? pairs : Arrays.copyOf(pairs, 2 * length);
                System.arraycopy(pairs, at, pairs, at + 2, length - at);
                length += 2;
            }
            pairs[at] = name;
            pairs[at + 1] = value;
            return isNew;
        }

        /** The number of tags. */
        public int size() {
            return length / 2;
        }

        /** The tags so far. */
        public Tags build() {
            return new Tags(Arrays.copyOf(pairs, length));
        }
    }

    /** The number of tags. */
    int size() {
        return pairs.length / 2;
    }

    /** The name of one of them, in their order. */
    String name(int index) {
        return pairs[2 * index];
    }

    String value(int index) {
        return pairs[2 * index + 1];
    }

    /** Names and values, sorted by name. Unmodifiable. */
    public SortedMap<String, String> values() {
        SortedMap<String, String> known = values;
        if (known == null) {
            var all = new TreeMap<String, String>();
            forEach(all::put);
            known = Collections.unmodifiableSortedMap(all);
            values = known;
        }
        return known;
    }

    /** Passes the names and values in their order. */
    public void forEach(BiConsumer<String, String> tags) {
        for (int i = 0; i < size(); i++) {
            tags.accept(name(i), value(i));
        }
    }

    /** The tags of a map. */
    public static Tags of(Map<String, String> values) {
        var tags = new Builder();
        (values instanceof SortedMap ? values : new TreeMap<>(values)).forEach(tags::put);
        return tags.build();
    }

    /** The value of the tag {@code name}, or null if there is none. */
    public @Nullable String get(String name) {
        for (int i = 0; i < size(); i++) {
            if (name(i).equals(name)) {
                return value(i);
            }
        }
        return null;
    }

    /** Returns the tags whose names match {@code filter}. */
    public Tags filter(Predicate<String> filter) {
        int kept = 0;
        while (kept < size() && filter.test(name(kept))) {
            kept++;
        }
        if (kept == size()) {
            return this;
        }
        var some = new Builder();
        for (int i = 0; i < size(); i++) {
            if (i < kept || filter.test(name(i))) {
                some.put(name(i), value(i));
            }
        }
        return some.build();
    }

    /** Returns these tags and those of {@code other}, which take precedence. */
    public Tags merge(Tags other) {
        var all = new Builder();
        forEach(all::put);
        other.forEach(all::put);
        return all.build();
    }

    /** The text for {@link #parse}. */
    public String text() {
        String known = text;
        if (known == null) {
            var out = new StringBuilder(32 * size());
            for (int i = 0; i < size(); i++) {
                if (i > 0) {
                    out.append(',');
                }
                escapeTo(out, name(i));
                out.append('=');
                escapeTo(out, value(i));
            }
            known = out.toString();
            text = known;
        }
        return known;
    }

    /**
     * Parses the result of {@link #text}.
     *
     * @throws IllegalArgumentException if {@code text} has another format
     */
    public static Tags parse(String text) {
        var found = new Builder();
        forEach(text, found::put);
        return found.build();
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
        return this == other || (other instanceof Tags tags && Arrays.equals(pairs, tags.pairs));
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(pairs);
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
