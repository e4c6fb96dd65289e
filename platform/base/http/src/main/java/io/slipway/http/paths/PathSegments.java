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
}
