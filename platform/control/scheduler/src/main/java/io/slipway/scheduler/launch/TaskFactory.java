package io.slipway.scheduler.launch;

import io.slipway.marathonapi.template.ContainerTemplate;
import io.slipway.marathonapi.template.TaskTemplate;
import io.slipway.mesosapi.CommandInfo;
import io.slipway.mesosapi.Offer;
import io.slipway.mesosapi.PersistentVolume;
import io.slipway.mesosapi.TaskGroup;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.TaskOptions;
import io.slipway.placement.Match;
import io.slipway.resources.Resources;
import io.slipway.resources.Revocable;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.VolumeNames;
import io.slipway.scheduler.launch.ContainerTasks.Share;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Creates the tasks for the instances of an app or a pod, and for the runs of a job. Owner thread only. */
public final class TaskFactory {
    /** Waits for 68 years; not every sleep accepts 'infinity'. */
    static final String IDLE = "exec sleep 2147483647";

    private final TaskTemplate template;
    private final List<ContainerTasks> containers;

    /** @param digests of the images that this version has run */
    public TaskFactory(TaskTemplate template, Map<String, String> digests) {
        this.template = template;
        this.containers = template.containers().stream()
                .map(container -> new ContainerTasks(template, container, digests))
                .toList();
    }

    /** Whether an instance needs {@link #group} instead of {@link #task}. */
    public boolean isGroup() {
        return template.isGroup();
    }

    /** Creates the only task of an instance. */
    public TaskInfo task(TaskSpec spec) {
        List<PersistentVolume> volumes =
                spec.volumes().stream().map(VolumeNames::linked).toList();
        List<TaskPort> ports = TaskPort.of(template, spec.ports());
        return containers.get(0).task(spec, ports, new Share(spec.taskId(), spec.resources(), ports, volumes));
    }

    /**
     * Creates the task group of an instance. The resources that the tasks share, which are the ports, the persistent
     * volumes and those of the executor, are charged to the first task.
     */
    public List<TaskInfo> group(Instance instance, TaskSpec spec) {
        List<TaskId> ids = template.containers().stream()
                .map(container -> instance.id().task(container.name(), instance.incarnation()))
                .toList();
        TaskGroup group = new TaskGroup(instance.id().value() + "." + instance.incarnation(), ids);
        List<Resources> resources = divide(spec.resources());
        List<PersistentVolume> volumes =
                spec.volumes().stream().map(VolumeNames::hidden).toList();
        List<TaskPort> ports = TaskPort.of(template, spec.ports());
        List<TaskInfo> tasks = new ArrayList<>();
        int from = 0;
        for (int i = 0; i < ids.size(); i++) {
            int to = from + template.containers().get(i).ports().size();
            Share share =
                    new Share(ids.get(i), resources.get(i), ports.subList(from, to), i == 0 ? volumes : List.of());
            tasks.add(containers.get(i).task(spec, ports, share).of(group));
            from = to;
        }
        return tasks;
    }

    private List<Resources> divide(Resources total) {
        Resources left = total;
        List<Resources> shares = new ArrayList<>();
        for (ContainerTemplate container : template.containers().subList(1, containers.size())) {
            Resources own = container.size().resources();
            Resources share = left.take(template.spec().scheduling().revocable() ? Revocable.of(own) : own);
            left = left.minus(share);
            shares.add(share);
        }
        shares.add(0, left);
        return shares;
    }

    /**
     * Creates a task that the scheduler does not manage, such as the run of a job.
     *
     * @param fit the resources that it uses of the offer
     * @param frontDoor the cluster's URL
     */
    public static TaskInfo single(TaskTemplate template, TaskId taskId, Offer offer, Match.Fit fit, String frontDoor) {
        return new TaskFactory(template, Map.of())
                .task(new TaskSpec(
                        taskId,
                        0,
                        offer.agentId(),
                        offer.hostname(),
                        offer.role(),
                        fit.resources(),
                        fit.ports(),
                        frontDoor,
                        false,
                        List.of()));
    }

    /**
     * The task for a paused instance: as that of a running one, with the same files, variables, volumes and ports, but
     * it only waits.
     */
    static TaskInfo idle(TaskInfo task) {
        CommandInfo own = task.command();
        CommandInfo idle =
                new CommandInfo(own.uris(), own.environment(), true, IDLE, List.of(), own.user(), own.secrets());
        return new TaskInfo(
                        task.name(),
                        task.taskId(),
                        task.agentId(),
                        task.resources(),
                        idle,
                        task.volumes(),
                        null,
                        null,
                        task.discovery(),
                        task.labels(),
                        task.role())
                .with(TaskOptions.NONE.withFiles(task.options().files().stream()
                        .filter(file -> !file.isMounted())
                        .toList()));
    }
}
