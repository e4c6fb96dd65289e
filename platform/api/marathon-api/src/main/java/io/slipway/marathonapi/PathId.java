package io.slipway.marathonapi;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The path of an app, pod or group. A relative path ({@code db}, {@code ../db}) must be resolved against another one.
 *
 * @param segments the parts between slashes, never empty; in a relative path also {@code .} and {@code ..}
 * @param absolute whether it starts at the root
 */
public record PathId(List<String> segments, boolean absolute) implements Comparable<PathId> {
    /** The root group. */
    public static final PathId ROOT = new PathId(List.of(), true);

    /**
     * Copies the list.
     *
     * @throws IllegalArgumentException if a segment is empty or contains a slash
     */
    public PathId {
        segments = List.copyOf(segments);
        for (String segment : segments) {
            if (segment.isEmpty() || segment.indexOf('/') >= 0) {
                throw new IllegalArgumentException("PathId: '" + segment + "' is not a valid part of an id");
            }
        }
    }

    /** Reads {@code /a/b}, {@code a/b} or {@code ../b}; repeated and trailing slashes are ignored. */
    public static PathId parse(String text) {
        List<String> segments = new ArrayList<>();
        for (String segment : text.split("/")) {
            if (!segment.isEmpty()) {
                segments.add(segment);
            }
        }
        return new PathId(segments, text.startsWith("/"));
    }

    /** Reads a path; a relative one starts at the root. */
    public static PathId absolute(String text) {
        return parse(text).resolve(ROOT);
    }

    /** The inverse of {@link #safe}: segments never contain an underscore. */
    public static PathId fromSafe(String safe) {
        return absolute(safe.replace('_', '/'));
    }

    /** Resolves this path against {@code base}; {@code ..} at the root stays at the root. */
    public PathId resolve(PathId base) {
        List<String> all = new ArrayList<>(absolute ? List.of() : base.segments);
        for (String segment : segments) {
            if (segment.equals("..")) {
                if (!all.isEmpty()) {
                    all.remove(all.size() - 1);
                }
            } else if (!segment.equals(".")) {
                all.add(segment);
            }
        }
        return new PathId(all, true);
    }

    /** Whether this is the root group. */
    public boolean isRoot() {
        return absolute && segments.isEmpty();
    }

    /** The last segment; empty for the root. */
    public String name() {
        return segments.isEmpty() ? "" : segments.get(segments.size() - 1);
    }

    /** The enclosing group; the root is its own parent. */
    public PathId parent() {
        return segments.isEmpty() ? this : new PathId(segments.subList(0, segments.size() - 1), absolute);
    }

    /** The path of {@code segment} directly below this one. */
    public PathId child(String segment) {
        List<String> all = new ArrayList<>(segments);
        all.add(segment);
        return new PathId(all, absolute);
    }

    /** Whether this is {@code ancestor} or below it. */
    public boolean isWithin(PathId ancestor) {
        int length = ancestor.segments.size();
        return length <= segments.size() && segments.subList(0, length).equals(ancestor.segments);
    }

    /** The child of this path that is {@code descendant} or contains it. */
    public PathId childTowards(PathId descendant) {
        if (!descendant.isWithin(this) || descendant.equals(this)) {
            throw new IllegalArgumentException("PathId: " + descendant + " is not below " + this);
        }
        return child(descendant.segments.get(segments.size()));
    }

    /** The form used in task ids and volume ids: {@code /a/b} becomes {@code a_b}. */
    public String safe() {
        return String.join("_", segments);
    }

    /** The form of Mesos task names: {@code /a/b} becomes {@code b.a}. */
    public String reversed() {
        List<String> all = new ArrayList<>(segments);
        java.util.Collections.reverse(all);
        return String.join(".", all);
    }

    /** The order of {@link #toString}, without creating the strings: large maps compare often. */
    @Override
    public int compareTo(PathId other) {
        if (this == other) {
            return 0;
        }
        if (absolute != other.absolute) {
            return toString().compareTo(other.toString());
        }
        int common = Math.min(segments.size(), other.segments.size());
        for (int i = 0; i < common; i++) {
            String mine = segments.get(i);
            String theirs = other.segments.get(i);
            if (!mine.equals(theirs)) {
                return mine.startsWith(theirs) || theirs.startsWith(mine)
                        ? (i + 1 < segments.size() ? mine + '/' : mine)
                                .compareTo(i + 1 < other.segments.size() ? theirs + '/' : theirs)
                        : mine.compareTo(theirs);
            }
        }
        return Integer.compare(segments.size(), other.segments.size());
    }

    /** Maps of apps are read for every instance, so this avoids an iterator. */
    @Override
    public boolean equals(@Nullable Object other) {
        if (this == other) {
            return true;
        }
        if (!(other instanceof PathId that) || absolute != that.absolute || segments.size() != that.segments.size()) {
            return false;
        }
        for (int i = segments.size() - 1; i >= 0; i--) { // the last segment differs most often
            if (!segments.get(i).equals(that.segments.get(i))) {
                return false;
            }
        }
        return true;
    }

    @Override
    public int hashCode() {
        int hash = Boolean.hashCode(absolute);
        for (int i = 0; i < segments.size(); i++) {
            hash = 31 * hash + segments.get(i).hashCode();
        }
        return hash;
    }

    @Override
    public String toString() {
        return (absolute ? "/" : "") + String.join("/", segments);
    }
}
