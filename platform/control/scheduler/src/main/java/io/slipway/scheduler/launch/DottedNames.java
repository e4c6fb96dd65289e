package io.slipway.scheduler.launch;

import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.runtime.text.ShortNames;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Makes tasks try a short name with dots in their group first, which resolvers only do below their option
 * {@code ndots}. An agent could not decide that, because it may get a task before the names. For one thread.
 */
public final class DottedNames {
    /** Resolvers accept no more. */
    private static final int NDOTS_MAX = 15;

    private final Map<String, Long> dots = new HashMap<>();

    /** Leaves the tasks of other groups as they are. It reads each group only once. */
    public TaskInfo addTo(TaskInfo task, Group root) {
        long most = dots.computeIfAbsent(
                ShortNames.groupOfTask(task.command().environment()), group -> mostDots(root, group));
        if (most == 0) {
            return task;
        }
        Map<String, String> variables = new LinkedHashMap<>(task.command().environment());
        variables.putIfAbsent(ShortNames.NDOTS_VARIABLE, String.valueOf(Math.min(NDOTS_MAX, most + 1)));
        return task.withCommand(task.command().withEnvironment(variables));
    }

    /** Only labels count: an app whose id is the name of a host outside is often a proxy for that host. */
    private static long mostDots(Group root, String path) {
        return ShortNames.domain(path).flatMap(any -> root.group(PathId.absolute(path))).stream()
                .flatMap(
                        group -> Stream.<RunSpec>concat(group.apps().values().stream(), group.pods().values().stream()))
                .map(spec -> spec.labels().getOrDefault(ShortNames.LABEL, ""))
                .filter(label -> label.contains("."))
                .flatMap(label -> ShortNames.of("", label).stream())
                .mapToLong(name -> name.chars().filter(letter -> letter == '.').count())
                .max()
                .orElse(0);
    }
}
