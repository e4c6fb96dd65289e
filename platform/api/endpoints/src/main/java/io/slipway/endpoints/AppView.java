package io.slipway.endpoints;

import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.QueueItem;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.Task;
import io.slipway.marathonapi.TaskFailure;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An app or pod with its tasks at one time. One task stands for each instance of a pod.
 *
 * @param versions its stored definitions, the newest first
 * @param members its instances that have a task, by index
 * @param deployment the one that changes it, now or in a later step; empty without one
 * @param replacing whether that deployment wants to replace its instances now
 * @param queued present while instances wait for their launch
 * @param lastFailure of any of its tasks
 * @param framework the id of the scheduler's framework; empty until it is registered
 */
public record AppView(
        RunSpec app,
        List<RunSpec> versions,
        List<Member> members,
        String deployment,
        boolean replacing,
        Optional<QueueItem> queued,
        Optional<TaskFailure> lastFailure,
        String framework) {

    /**
     * An instance, judged by the definition that it was started with.
     *
     * @param serving whether deployments count it: it is healthy and, if it is current, ready
     * @param ports its host ports by name; a port without a name has its index
     * @param obstacle why it must not stop for the present definition yet; empty if it may
     */
    public record Member(Task task, boolean serving, Map<String, Integer> ports, String obstacle) {}

    public List<Task> tasks() {
        return members.stream().map(Member::task).toList();
    }

    /** Whether a task runs the present definition. */
    public boolean isCurrent(Task task) {
        return app.versionInfo().lastConfigChangeAt().equals(task.configVersion());
    }

    /** Whether it is no pod. */
    public boolean isApp() {
        return app instanceof AppDefinition;
    }
}
