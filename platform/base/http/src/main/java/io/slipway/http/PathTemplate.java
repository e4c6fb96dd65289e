package io.slipway.http;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A path with parameters: {@code /v2/apps/{id...}/tasks/{taskId}}. A parameter matches one segment; one that ends in
 * dots matches one or more with their slashes, as many as possible. With a question mark after the dots it may also
 * match none, and {@code **} is such a parameter without a name. {@code a|b} matches either word.
 *
 * @param text as written
 * @param before the segments before the parameter with dots, or all if there is none
 * @param rest the name of the parameter with dots; empty if there is none
 * @param optional whether that parameter may be empty
 * @param after the segments after it
 */
public record PathTemplate(String text, List<Segment> before, String rest, boolean optional, List<Segment> after)
        implements Comparable<PathTemplate> {

    /** A segment: a literal or a parameter. */
    public record Segment(boolean place, String text) {
        boolean matches(String part) {
            return place
                    ? !part.isEmpty()
                    : text.indexOf('|') < 0
                            ? text.equals(part)
                            : List.of(text.split("\\|")).contains(part);
        }
    }

    /** @throws IllegalArgumentException if the text is no template */
    public static PathTemplate parse(String text) {
        if (!text.startsWith("/")) {
            throw new IllegalArgumentException("template '" + text + "': must start with a slash");
        }
        List<Segment> before = new ArrayList<>();
        List<Segment> after = new ArrayList<>();
        Set<String> names = new HashSet<>();
        String rest = "";
        String named = text.replace("**", "{rest...?}");
        for (String part : split(named.replace("...?}", "...}"))) {
            Segment segment = segment(text, part);
            if (segment.place && !names.add(segment.text)) {
                throw new IllegalArgumentException("template '" + text + "': two parameters with the same name");
            }
            if (!part.endsWith("...}")) {
                (rest.isEmpty() ? before : after).add(segment);
            } else if (rest.isEmpty()) {
                rest = segment.text;
            } else {
                throw new IllegalArgumentException("template '" + text + "': only one parameter may end in dots");
            }
        }
        return new PathTemplate(text, List.copyOf(before), rest, named.contains("...?}"), List.copyOf(after));
    }

    private static Segment segment(String template, String part) {
        if (!part.startsWith("{")) {
            return new Segment(false, part);
        }
        String name = part.substring(1, part.length() - 1).replace("...", "");
        if (!part.endsWith("}") || name.isEmpty()) {
            throw new IllegalArgumentException(
                    "template '" + template + "': '" + part + "' is not a parameter such as {name}");
        }
        return new Segment(true, name);
    }

    /** The segments of a path; a slash at the end is ignored. */
    static List<String> split(String path) {
        List<String> segments = new ArrayList<>();
        int start = 1;
        for (int slash = path.indexOf('/', 1); slash >= 0; slash = path.indexOf('/', start)) {
            segments.add(path.substring(start, slash));
            start = slash + 1;
        }
        boolean endsInTwoSlashes = path.endsWith("//");
        if (start < path.length() || endsInTwoSlashes) {
            segments.add(path.substring(start));
        }
        return segments;
    }

    /** The parameters of {@code path}; null if it does not match. */
    public @Nullable PathParameters match(List<String> path) {
        int restSize = path.size() - before.size() - after.size();
        if (rest.isEmpty() ? restSize != 0 : restSize < (optional ? 0 : 1)) {
            return null;
        }
        int afterStart = path.size() - after.size();
        if (!matches(before, path, 0) || !matches(after, path, afterStart)) {
            return null;
        }
        Map<String, String> values = new HashMap<>();
        if (!rest.isEmpty()) {
            String taken = String.join("/", path.subList(before.size(), afterStart));
            if (taken.isEmpty() && !optional) {
                return null;
            }
            values.put(rest, taken);
        }
        collect(before, path, 0, values);
        collect(after, path, afterStart, values);
        return values.isEmpty() ? PathParameters.NONE : new PathParameters(values);
    }

    private static boolean matches(List<Segment> segments, List<String> path, int offset) {
        for (int i = 0; i < segments.size(); i++) {
            if (!segments.get(i).matches(path.get(offset + i))) {
                return false;
            }
        }
        return true;
    }

    private static void collect(List<Segment> segments, List<String> path, int offset, Map<String, String> values) {
        for (int i = 0; i < segments.size(); i++) {
            if (segments.get(i).place) {
                values.put(segments.get(i).text, path.get(offset + i));
            }
        }
    }

    /** Whether both match the same paths. */
    boolean sameShape(PathTemplate other) {
        return compareTo(other) == 0
                && literals(before).equals(literals(other.before))
                && literals(after).equals(literals(other.after));
    }

    private static List<String> literals(List<Segment> segments) {
        return segments.stream()
                .map(segment -> segment.place ? "" : segment.text)
                .toList();
    }

    /**
     * Sorts the more specific template first: a literal before a parameter, a parameter before one with dots,
     * an end with a last literal before one without, and a longer end before a shorter one.
     */
    @Override
    public int compareTo(PathTemplate other) {
        int length = Math.max(before.size(), other.before.size());
        for (int i = 0; i <= length; i++) {
            int byKind = Integer.compare(kind(i), other.kind(i));
            if (byKind != 0) {
                return byKind;
            }
        }
        if (endsInLiteral() != other.endsInLiteral()) {
            return endsInLiteral() ? -1 : 1;
        }
        int byEnd = Integer.compare(other.after.size(), after.size());
        for (int i = 0; byEnd == 0 && i < after.size(); i++) {
            byEnd = Boolean.compare(after.get(i).place, other.after.get(i).place);
        }
        return byEnd;
    }

    private int kind(int index) {
        if (index < before.size()) {
            return before.get(index).place ? 1 : 0;
        }
        return index == before.size() && !rest.isEmpty() ? 2 : 3;
    }

    private boolean endsInLiteral() {
        return !after.isEmpty() && !after.get(after.size() - 1).place;
    }
}
