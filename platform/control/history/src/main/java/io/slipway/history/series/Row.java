package io.slipway.history.series;

import java.util.List;
import java.util.SortedMap;

/**
 * The history of one subject.
 *
 * @param points by the first round of their step; a step without a point is a gap
 */
public record Row(String key, SortedMap<Long, Point> points, List<Mark> marks) {
    /** The key of the whole cluster. */
    public static final String CLUSTER = "c";

    /** The key of an app or pod. */
    public static String service(String id) {
        return "s" + id;
    }

    /** The key of an agent. */
    public static String node(String id) {
        return "n" + id;
    }

    /** The key of the new or the old instances of a service in a release. */
    public static String side(String release, String service, boolean isNew) {
        return "r" + release + service + (isNew ? " new" : " old");
    }
}
