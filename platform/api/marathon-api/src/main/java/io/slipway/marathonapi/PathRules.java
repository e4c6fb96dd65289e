package io.slipway.marathonapi;

import io.slipway.marathonapi.ValidationFailure.Violation;
import java.util.List;
import java.util.regex.Pattern;

/** Rules for the ids of apps, pods and groups. */
final class PathRules {
    private static final String SEGMENT =
            "^(([a-z0-9]|[a-z0-9][a-z0-9\\-]*[a-z0-9])\\.)*([a-z0-9]|[a-z0-9][a-z0-9\\-]*[a-z0-9])|(\\.|\\.\\.)$";
    private static final Pattern PATTERN = Pattern.compile(SEGMENT);
    private static final List<String> RESERVED = List.of("restart", "tasks", "versions", ".", "..");

    /**
     * The maximum length of an app's id. Task ids contain it together with the instance and a number, and are names of
     * folders, which have at most 255 characters. Agents shorten the few that get longer with the tenth task.
     */
    private static final int LENGTH_MAX = 203;

    private PathRules() {}

    static void check(String path, PathId id, List<Violation> violations) {
        for (String segment : id.segments()) {
            if (!PATTERN.matcher(segment).matches()) {
                violations.add(new Violation(path, "must fully match regular expression '" + SEGMENT + "'"));
                return;
            }
        }
    }

    /** Only for new apps: existing ones with a longer id can still be changed and deleted. */
    static void checkLength(PathId app, List<Violation> violations) {
        int length = app.toString().length();
        if (length > LENGTH_MAX) {
            violations.add(new Violation(
                    "/id",
                    "has " + length + " characters with its groups; the limit is " + LENGTH_MAX
                            + ", because task ids contain it"));
        }
    }

    /** Also refuses ids that the API could not distinguish from parts of its own paths. */
    static void checkApp(PathId id, List<Violation> violations) {
        if (id.isRoot()) {
            violations.add(new Violation("/id", "Path must contain at least one path element"));
            return;
        }
        check("/id", id, violations);
        if (RESERVED.contains(id.name())) {
            violations.add(new Violation(
                    "/id", "must not end with any of the reserved keywords: restart, tasks, versions, ., .."));
        }
    }
}
