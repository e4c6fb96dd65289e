package io.slipway.overview.capacity;

import io.slipway.jobs.decision.Launches;
import io.slipway.jobs.definition.Job;
import io.slipway.jobs.definition.JobApp;
import io.slipway.jobs.state.JobEntry;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.ValidationFailure;
import io.slipway.master.tasks.Task;
import io.slipway.master.view.FrameworkView;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.TaskPriority;
import io.slipway.resources.Resources;
import io.slipway.scheduler.instance.InstanceId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Tasks that belong together: those of an app, a pod or a job, or those of another framework with one role and size.
 *
 * @param id the path of an app or pod, the id of a job, or the name of a framework
 * @param team the top-level path; for a framework without one its role, or else its name
 * @param spec a job has the form of an app; null if the definition is not known
 * @param tasks those that have not ended
 */
record Workload(String id, String team, @Nullable RunSpec spec, List<Task> tasks) {
    /** The label with the path of a framework. */
    private static final String PATH = "SLIPWAY_PATH";

    static List<Workload> all(ClusterState state) {
        List<Workload> all = new ArrayList<>();
        for (FrameworkView framework : state.master().frameworks()) {
            if (framework.id().equals(state.scheduler().framework())) {
                grouped(
                                framework,
                                task -> InstanceId.ofTask(task.id())
                                        .map(ref -> ref.instance().app()))
                        .forEach((app, tasks) -> all.add(app.map(id -> new Workload(
                                        id.toString(),
                                        team(id.toString()),
                                        state.scheduler().root().runSpec(id).orElse(null),
                                        tasks))
                                .orElseGet(() -> foreign(framework, tasks))));
            } else if (framework.id().equals(state.jobs().frameworkId())) {
                grouped(framework, task -> task.id().value().split("_", 2)[0])
                        .forEach((job, tasks) ->
                                all.add(new Workload(job, team(job.replace('.', '/')), job(state, job), tasks)));
            } else {
                grouped(framework, task -> List.of(task.info().role(), size(task), keepsData(task)))
                        .values()
                        .forEach(tasks -> all.add(foreign(framework, tasks)));
            }
        }
        return all;
    }

    private static <K> Map<K, List<Task>> grouped(FrameworkView framework, Function<Task, K> key) {
        return framework.charged().stream()
                .filter(task -> !task.state().terminal())
                .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()));
    }

    private static Workload foreign(FrameworkView framework, List<Task> tasks) {
        String name = framework.info().name();
        String role = tasks.get(0).info().role();
        String path = framework.info().labels().getOrDefault(PATH, "/");
        return new Workload(
                name, team(path.length() > 1 ? path : role.equals(Resources.UNRESERVED) ? name : role), null, tasks);
    }

    private static @Nullable RunSpec job(ClusterState state, String id) {
        JobEntry entry = state.jobs().jobs().get(id);
        try {
            return entry == null ? null : asApp(entry.job(), state.scheduler().root());
        } catch (ValidationFailure ofAnEarlierVersion) {
            return null;
        }
    }

    static RunSpec asApp(Job job, Group groups) {
        return JobApp.of(job).with().role(Launches.role(job, groups)).build();
    }

    private static String team(String path) {
        return "/" + path.substring(path.startsWith("/") ? 1 : 0).split("/", 2)[0];
    }

    /** Its scalars without reservations. */
    static Resources size(Task task) {
        return task.info().resources().flatten().filter(one -> one.milli() > 0);
    }

    static boolean keepsData(Task task) {
        return !task.info().volumes().isEmpty()
                || task.info().resources().entries().stream()
                        .anyMatch(one -> one.traits().volume() != null);
    }

    /** A copy with the tasks on one agent. */
    Workload on(AgentId agent) {
        return new Workload(
                id,
                team,
                spec,
                tasks.stream().filter(task -> task.agentId().equals(agent)).toList());
    }

    OptionalInt priority() {
        return TaskPriority.of(tasks.get(0).info()).stream()
                .mapToInt(TaskPriority::level)
                .findFirst();
    }
}
