package io.slipway.autoscale.measure;

import io.slipway.autoscale.rule.Load;
import io.slipway.endpoints.AppView;
import io.slipway.endpoints.Endpoint;
import io.slipway.marathonapi.Autoscale;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.Task;
import io.slipway.marathonapi.TaskFailure;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * An autoscaled app as the scheduler has shown it.
 *
 * @param tasks those that work for it, or soon will
 * @param placed how many tasks it has, with those that get no requests during a release
 * @param deployments the ids of those that change it
 * @param failures when tasks have failed lately, by their ids
 */
public record AppState(
        RunSpec app,
        Autoscale policy,
        List<Member> tasks,
        int placed,
        List<String> deployments,
        Map<String, Instant> failures) {
    /** Ends that are the fault of the app, not of an agent. */
    private static final Set<String> CRASHES = Set.of("TASK_FAILED", "TASK_ERROR", "TASK_FINISHED", "TASK_KILLED");

    /**
     * A task.
     *
     * @param readySince empty unless it runs and passes its checks
     * @param outdated whether it runs an earlier configuration
     * @param tasks itself, and the other containers of its pod
     */
    public record Member(String id, String agent, Optional<Instant> readySince, boolean outdated, List<String> tasks) {}

    /** Copies the collections. */
    public AppState {
        tasks = List.copyOf(tasks);
        deployments = List.copyOf(deployments);
        failures = Map.copyOf(failures);
    }

    /**
     * Reads an app with its tasks; empty if it is not autoscaled.
     *
     * @param endpoints tell which tasks get requests
     */
    public static Optional<AppState> read(RunSpec app, AppView view, List<Endpoint> endpoints) {
        Autoscale policy = app.autoscale();
        if (policy == null) {
            return Optional.empty();
        }
        Map<String, Endpoint> byTask = new HashMap<>();
        endpoints.forEach(endpoint -> byTask.put(endpoint.taskId(), endpoint));
        List<Member> tasks = new ArrayList<>();
        List<TaskFailure> ends = new ArrayList<>(view.lastFailure().stream().toList());
        int placed = 0;
        for (Task task : view.tasks()) {
            ends.addAll(task.lastFailures());
            Endpoint endpoint = byTask.get(task.id());
            Endpoint.State state = endpoint == null ? Endpoint.State.UNCHECKED : endpoint.state();
            if ((task.isStaged() || task.isRunning()) && state != Endpoint.State.STOPPING) {
                placed++;
                if (state != Endpoint.State.STANDBY) {
                    tasks.add(member(
                            task,
                            endpoint == null ? List.of(task.id()) : endpoint.tasks(),
                            state == Endpoint.State.READY,
                            view));
                }
            }
        }
        Map<String, Instant> failures = new HashMap<>();
        ends.stream()
                .filter(end -> CRASHES.contains(end.state()) && !"REASON_CONTAINER_PREEMPTED".equals(end.reason()))
                .forEach(end -> failures.put(end.taskId(), end.timestamp()));
        List<String> deployments = view.deployment().isEmpty() ? List.of() : List.of(view.deployment());
        return Optional.of(new AppState(app, policy, tasks, placed, deployments, failures));
    }

    private static Member member(Task task, List<String> tasks, boolean ready, AppView view) {
        Optional<Instant> since = Stream.concat(
                        Stream.ofNullable(task.startedAt()),
                        task.healthCheckResults().stream().flatMap(result -> Stream.ofNullable(result.firstSuccess())))
                .max(Comparator.naturalOrder());
        return new Member(
                task.id(), String.valueOf(task.slaveId()), since.filter(time -> ready), !view.isCurrent(task), tasks);
    }

    /** The instances without a task. */
    public int waiting() {
        return Math.max(0, app.instances() - placed);
    }

    /** The tasks that have been ready since this time. */
    List<Member> readyAt(Instant time) {
        return tasks.stream()
                .filter(task ->
                        task.readySince().filter(since -> !since.isAfter(time)).isPresent())
                .toList();
    }

    /** @param counted the tasks whose values count */
    Load load(List<Member> counted, Map<String, Double> values) {
        List<Double> measured = new ArrayList<>();
        List<Double> outdated = new ArrayList<>();
        for (Member task : counted) {
            Double value = values.get(task.id());
            if (value != null) {
                measured.add(value);
                if (task.outdated()) {
                    outdated.add(value);
                }
            }
        }
        int ready = readyAt(Instant.MAX).size();
        return new Load(
                measured,
                outdated,
                counted.size() - measured.size(),
                ready - counted.size(),
                Math.max(0, app.instances() - ready));
    }
}
