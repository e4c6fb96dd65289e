package io.slipway.scheduler.snapshot;

import io.slipway.marathonapi.PodContainer;
import io.slipway.marathonapi.PodDefinition;
import io.slipway.marathonapi.PodInstance;
import io.slipway.mesosapi.TaskState;
import io.slipway.resources.Revocable;
import io.slipway.resources.Value;
import io.slipway.scheduler.instance.Condition;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.PodTask;
import io.slipway.scheduler.instance.Run;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Converts instances of pods to the API's form. */
final class PodViews {
    private PodViews() {}

    /** @param pod the version that the instance runs, if it is still stored */
    static PodInstance instance(Instance instance, PodDefinition pod) {
        Run run = instance.run();
        if (run == null) {
            return new PodInstance(
                    instance.id().value(),
                    PodInstance.Status.PENDING,
                    instance.since(),
                    instance.version(),
                    null,
                    null,
                    null,
                    null,
                    pod.role(),
                    null,
                    List.of(),
                    "");
        }
        return new PodInstance(
                instance.id().value(),
                status(instance, run, pod),
                instance.since(),
                instance.version(),
                run.hostname(),
                run.agentId().value(),
                attribute(run, "region"),
                attribute(run, "zone"),
                run.role(),
                Revocable.plain(run.resources()),
                containers(run, pod),
                run.address());
    }

    private static @Nullable String attribute(Run run, String name) {
        Map<String, Value> attributes = run.attributes().values();
        return attributes.containsKey(name) ? String.valueOf(attributes.get(name)) : null;
    }

    private static PodInstance.Status status(Instance instance, Run run, PodDefinition pod) {
        Condition condition = instance.condition();
        if (instance.isToBeKilled() && !condition.isUnreachable()) {
            return PodInstance.Status.TERMINAL;
        }
        if (condition.isLaunching()) {
            return PodInstance.Status.STAGING;
        }
        boolean healthy = !pod.hasHealthChecks() || Boolean.TRUE.equals(run.healthy());
        return condition == Condition.RUNNING && healthy ? PodInstance.Status.STABLE : PodInstance.Status.DEGRADED;
    }

    private static List<PodInstance.Container> containers(Run run, PodDefinition pod) {
        List<PodInstance.Container> containers = new ArrayList<>();
        for (PodTask task : run.tasks()) {
            containers.add(new PodInstance.Container(
                    task.name(),
                    task.state() == TaskState.TASK_UNKNOWN
                            ? TaskState.TASK_UNREACHABLE.name()
                            : task.state().name(),
                    task.since(),
                    task.containerId() == null ? null : task.containerId().value(),
                    endpoints(run, pod, task.name()),
                    task.healthy(),
                    task.message(),
                    task.exitCode()));
        }
        return containers;
    }

    private static List<PodInstance.Endpoint> endpoints(Run run, PodDefinition pod, String name) {
        List<PodInstance.Endpoint> endpoints = new ArrayList<>();
        int port = 0;
        for (PodContainer container : pod.containers()) {
            for (PodContainer.Endpoint endpoint : container.endpoints()) {
                int host = port < run.ports().size() ? run.ports().get(port) : -1;
                port++;
                if (container.name().equals(name)) {
                    endpoints.add(new PodInstance.Endpoint(endpoint.name(), host > 0 ? Integer.valueOf(host) : null));
                }
            }
        }
        return endpoints;
    }
}
