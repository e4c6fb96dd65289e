package io.slipway.pipeline.timeseries.query.promql;

import io.slipway.pipeline.timeseries.ingest.remotewrite.WriteMessage;
import io.slipway.pipeline.timeseries.model.Listing;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Names of metrics or labels in the form that all clients of Prometheus accept: letters, digits and underscores. The
 * tag {@code place.city} is the label {@code place_city}. If another name has this form too, the label is {@code
 * U__place_2e_city}, the escaped form of Prometheus, so that two names never become one. Not thread-safe.
 */
final class Names {
    private static final String ESCAPE = "U__";
    private static final Pattern ESCAPED = Pattern.compile("__|_(0?[0-9a-f]{1,5})_");

    private final Supplier<? extends Collection<String>> source;
    private final boolean colons;
    private @Nullable Forms forms;
    private boolean asStored;

    /** @param colons whether colons are valid, too */
    private Names(Supplier<? extends Collection<String>> source, boolean colons) {
        this.source = source;
        this.colons = colons;
    }

    /** Names of metrics, which may have colons. {@code stored} is called when the first name is needed. */
    static Names ofMetrics(Supplier<? extends Collection<String>> stored) {
        return new Names(stored, true);
    }

    /** Names of labels. {@code stored} is called when the first name is needed. */
    static Names ofLabels(Supplier<? extends Collection<String>> stored) {
        return new Names(
                () -> {
                    var all = new TreeSet<>(stored.get());
                    all.add(WriteMessage.NAME);
                    return all;
                },
                false);
    }

    /**
     * Names of labels for one request. If two of all are similar, only those of its metrics count, so that no other
     * metric renames a label.
     *
     * @param selected their {@link Listing#NAMES}
     */
    static Names ofLabels(Supplier<List<String>> all, Supplier<Collection<String>> selected) {
        return ofLabels(() -> {
            List<String> names = all.get();
            return ofLabels(() -> names).hasSimilar()
                    ? selected.get().stream()
                            .filter(name -> !name.equals(Listing.SOME_SERIES))
                            .toList()
                    : names;
        });
    }

    /**
     * All names in both forms.
     *
     * @param similar stored names that would have the same valid form, by this form
     */
    private record Forms(Map<String, String> shown, Map<String, String> stored, Map<String, List<String>> similar) {}

    private Forms forms() {
        if (forms == null) {
            Map<String, List<String>> similar = new TreeMap<>();
            for (String name : new TreeSet<>(source.get())) {
                similar.computeIfAbsent(valid(name), key -> new ArrayList<>()).add(name);
            }
            var all = new Forms(new TreeMap<>(), new HashMap<>(), similar);
            similar.forEach((valid, names) -> {
                for (String name : names) {
                    boolean plain = !valid.startsWith(ESCAPE) && (names.size() == 1 || name.equals(valid));
                    String shown = plain ? valid : escaped(name);
                    all.shown.put(name, shown);
                    all.stored.put(shown, name);
                }
            });
            forms = all;
        }
        return forms;
    }

    /** Whether two of the stored names have the same valid form. */
    private boolean hasSimilar() {
        return forms().similar.size() < forms().shown.size();
    }

    /** Makes {@link #shown} return the stored names, as Prometheus 3 does. */
    void showAsStored() {
        asStored = true;
    }

    /** The stored names, sorted. */
    Collection<String> all() {
        return forms().shown.keySet();
    }

    /** The valid form of a name, which may be given in any form. Names that are not stored have one, too. */
    String shown(String given) {
        if (hasOneForm(given)) {
            return given;
        }
        String name = stored(given);
        String known = asStored ? name : forms().shown.get(name);
        if (known != null) {
            return known;
        }
        String valid = valid(name);
        return name.equals(valid) || !forms().similar.containsKey(valid) ? valid : escaped(name);
    }

    /**
     * The stored name for a name in any form; the same name if none is stored.
     *
     * @throws IllegalArgumentException if several names have this form
     */
    String stored(String given) {
        if (hasOneForm(given) || forms().shown.containsKey(given)) {
            return given;
        }
        String name = forms().stored.get(given);
        if (name != null) {
            return name;
        }
        List<String> similar = forms().similar.getOrDefault(given, List.of());
        if (similar.size() > 1) {
            throw new IllegalArgumentException("the name '" + given + "' can mean '" + String.join("' or '", similar)
                    + "'; use one of these in quotes, or "
                    + String.join(" or ", similar.stream().map(this::escaped).toList()));
        }
        return given.startsWith(ESCAPE) ? unescaped(given) : given;
    }

    /** Whether no other name can have this form, so that the stored names need not be read. */
    private boolean hasOneForm(String name) {
        for (int i = 0; i < name.length(); i++) {
            if (name.charAt(i) == '_' || !isValid(name.charAt(i), i == 0)) {
                return !colons && name.equals(WriteMessage.NAME);
            }
        }
        return true;
    }

    private boolean isValid(int c, boolean first) {
        return (c >= 'a' && c <= 'z')
                || (c >= 'A' && c <= 'Z')
                || c == '_'
                || (c == ':' && colons)
                || (c >= '0' && c <= '9' && !first);
    }

    private String valid(String name) {
        var valid = new StringBuilder();
        name.codePoints().forEach(c -> {
            if (valid.isEmpty() && c >= '0' && c <= '9') {
                valid.append('_');
            }
            valid.appendCodePoint(isValid(c, valid.isEmpty()) ? c : '_');
        });
        return valid.toString();
    }

    private String escaped(String name) {
        var escaped = new StringBuilder(ESCAPE);
        name.codePoints().forEach(c -> {
            if (c == '_') {
                escaped.append("__");
            } else if (isValid(c, escaped.length() == ESCAPE.length())) {
                escaped.appendCodePoint(c);
            } else {
                escaped.append('_').append(Integer.toHexString(c)).append('_');
            }
        });
        return escaped.toString();
    }

    /** Grafana also writes names that need no escape in this form. */
    private static String unescaped(String name) {
        return ESCAPED.matcher(name.substring(ESCAPE.length())).replaceAll(found -> {
            int c = found.group(1) == null ? '_' : Integer.parseInt(found.group(1), 16);
            return Matcher.quoteReplacement(Character.isValidCodePoint(c) ? Character.toString(c) : found.group());
        });
    }
}
