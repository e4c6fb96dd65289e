package io.slipway.http.paths;

import java.util.ArrayList;
import java.util.List;

/** Splits paths into segments. */
public final class PathSegments {
    private PathSegments() {}

    /** The segments between slashes, without empty ones. */
    public static List<String> of(String path) {
        List<String> segments = new ArrayList<>();
        for (String segment : path.split("/")) {
            if (!segment.isEmpty()) {
                segments.add(segment);
            }
        }
        return segments;
    }

    /** The same without {@code /service/marathon}, an alias for the scheduler's paths. */
    public static List<String> canonical(String path) {
        List<String> segments = of(path);
        boolean marathon = segments.size() >= 2
                && segments.get(0).equals("service")
                && segments.get(1).equals("marathon");
        return marathon ? segments.subList(2, segments.size()) : segments;
    }
}
