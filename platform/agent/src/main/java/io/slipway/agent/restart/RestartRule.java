package io.slipway.agent.restart;

import io.slipway.mesosapi.ContainerInfo;
import io.slipway.mesosapi.FrameworkInfo;
import io.slipway.mesosapi.TaskInfo;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * Which tasks an agent may restart by itself. It cannot tell lost masters from its own partition, so it must assume
 * that a replacement runs elsewhere. That never has the files of a persistent volume, which are on this machine only.
 */
public final class RestartRule {
    /** The label with which an app or pod forbids restarts, or allows them despite host paths or a single instance. */
    public static final String LABEL = "SLIPWAY_RESTART_WITHOUT_MASTERS";

    private static final Set<String> STORAGE_PARAMETERS = Set.of("v", "volume", "volumes-from", "volume-driver");

    private RestartRule() {}

    /** Whether the task may be restarted. */
    public static boolean allows(FrameworkInfo framework, TaskInfo task) {
        ContainerInfo container = Objects.requireNonNullElseGet(task.container(), () -> ContainerInfo.of(List.of()));
        if (!isOfScheduler(framework, task) || hasEngineVolume(container)) {
            return false;
        }
        String wish = task.labels().get(LABEL);
        if (wish != null) {
            return wish.equals("true");
        }
        boolean single = "true".equals(task.labels().get("MARATHON_SINGLE_INSTANCE_APP"));
        return task.labels().containsKey(TaskInfo.EVERY_NODE_LABEL) || !(single || writesToHost(container));
    }

    /** Whether the exit code 0 means that the task is done: in a pod, and in an app that may end. */
    public static boolean mayEnd(TaskInfo task) {
        return task.group() != null || "true".equals(task.labels().get(TaskInfo.MAY_END_LABEL));
    }

    /** The variable tells it from a real Marathon. Tasks of earlier releases have both marks too. */
    private static boolean isOfScheduler(FrameworkInfo framework, TaskInfo task) {
        return framework.name().equals("marathon")
                && task.executor() == null
                && task.command().environment().containsKey("SLIPWAY_URL");
    }

    /** Also one that is only read: its driver may take it away from the replacement. */
    private static boolean hasEngineVolume(ContainerInfo container) {
        return container.mounts().stream()
                        .anyMatch(mount -> mount.source() instanceof ContainerInfo.Source.EngineVolume)
                || container.parameters().stream()
                        .anyMatch(one -> STORAGE_PARAMETERS.contains(one.key())
                                && !one.value().startsWith("/"));
    }

    /** A path or a device may be storage that other machines have too. */
    private static boolean writesToHost(ContainerInfo container) {
        return container.mounts().stream()
                        .anyMatch(mount -> !mount.readOnly()
                                && mount.source() instanceof ContainerInfo.Source.HostPath source
                                && source.path().startsWith("/"))
                || container.parameters().stream()
                        .anyMatch(one -> one.key().equals("device")
                                || (STORAGE_PARAMETERS.contains(one.key())
                                        && !one.value().endsWith(":ro")));
    }
}
