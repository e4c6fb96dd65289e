package io.slipway.scheduler.launch;

import io.slipway.marathonapi.PodDefinition;
import io.slipway.marathonapi.RunSpec;
import io.slipway.mesosapi.DiscoveryInfo;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.Survivors;
import io.slipway.mesosapi.TaskGroup;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.agent.AgentInfo;
import io.slipway.mesosapi.agent.FromAgent;
import io.slipway.resources.Resources;
import io.slipway.scheduler.instance.InstanceId;
import io.slipway.scheduler.instance.PodTask;
import io.slipway.scheduler.instance.Run;
import io.slipway.scheduler.instance.VolumeLocation;
import io.slipway.scheduler.instance.VolumeNames;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An instance as its agent reports it: the reverse of {@link TaskFactory}. Pure.
 *
 * @param tasks of one incarnation, in the order of a pod's containers
 */
public record FoundInstance(InstanceId id, int incarnation, AgentInfo agent, List<FromAgent.RunningTask> tasks) {
    /** Of each instance the latest incarnation that still runs; instances of later versions first. */
    public static List<FoundInstance> among(Survivors survivors, @Nullable FrameworkId framework) {
        Map<InstanceId.Ref, List<FromAgent.RunningTask>> incarnations = new HashMap<>();
        for (FromAgent.RunningTask task : survivors.of(framework)) {
            InstanceId.ofTask(task.task().taskId())
                    .ifPresent(ref -> incarnations
                            .computeIfAbsent(
                                    new InstanceId.Ref(ref.instance(), ref.incarnation(), ""), any -> new ArrayList<>())
                            .add(task));
        }
        Map<InstanceId, FoundInstance> latest = new TreeMap<>();
        incarnations.forEach((ref, tasks) -> {
            if (tasks.stream().anyMatch(task -> !task.latest().state().terminal())) {
                tasks.sort(Comparator.comparingInt(task -> position(task.task())));
                latest.merge(
                        ref.instance(),
                        new FoundInstance(
                                ref.instance(),
                                ref.incarnation(),
                                survivors.agentOf(tasks.get(0).task()),
                                tasks),
                        BinaryOperator.maxBy(Comparator.comparingInt(FoundInstance::incarnation)));
            }
        });
        return latest.values().stream()
                .sorted(Comparator.comparing((FoundInstance one) -> one.variable("MARATHON_APP_VERSION"))
                        .reversed())
                .toList();
    }

    private static int position(TaskInfo task) {
        TaskGroup group = task.group();
        return group == null ? 0 : group.tasks().indexOf(task.taskId());
    }

    private TaskInfo first() {
        return tasks.get(0).task();
    }

    private String variable(String name) {
        return first().command().environment().getOrDefault(name, "");
    }

    /** Whether it is an instance of a pod. */
    public boolean isPod() {
        return first().group() != null;
    }

    /** Whether it only waits, as the task of a paused instance does. */
    public boolean isPaused() {
        return TaskFactory.IDLE.equals(first().command().value());
    }

    /** Empty if the app has overwritten the variable with something else. */
    public Optional<Integer> index() {
        return Optional.of(variable("SLIPWAY_INSTANCE_INDEX"))
                .filter(text -> text.matches("\\d{1,9}"))
                .map(Integer::valueOf);
    }

    /** The version of its app; empty if the app has overwritten the variable with something else. */
    public Optional<Instant> version() {
        try {
            return Optional.of(Instant.parse(variable("MARATHON_APP_VERSION")));
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    /** Its run as it was launched, before any status update. */
    public Run run(Optional<RunSpec> definition) {
        Instant since = tasks.get(0).latest().timestamp();
        Run run = new Run(
                first().agentId(),
                agent.hostname(),
                first().role(),
                tasks.stream().map(task -> task.task().resources()).reduce(Resources.EMPTY, Resources::plus),
                ports(definition),
                first().volumes().stream()
                        .map(volume -> isPod() ? VolumeNames.shown(volume) : VolumeNames.defined(volume))
                        .toList(),
                agent.attributes(),
                since,
                null,
                null,
                null,
                "",
                null);
        return !isPod()
                ? run
                : run.with(tasks.stream()
                        .map(task ->
                                PodTask.staging(task.task().name(), task.task().healthCheck() != null, since))
                        .toList());
    }

    /** The volumes of {@code run}, for the instance with this index. */
    public List<VolumeLocation> volumes(Run run, int index) {
        return run.volumes().stream()
                .map(volume -> new VolumeLocation(
                        volume.persistenceId(),
                        id.app(),
                        index,
                        volume.containerPath(),
                        run.agentId(),
                        run.hostname(),
                        run.ports(),
                        false,
                        Residence.disk(volume, run.resources())))
                .toList();
    }

    /** A task lists a port once for each protocol. Containers of a pod that have finished list none any more. */
    private List<Integer> ports(Optional<RunSpec> definition) {
        if (definition.orElse(null) instanceof PodDefinition pod) {
            return pod.portRequests().stream()
                    .map(endpoint -> variable("EP_HOST_" + TaskEnvironment.endpointName(endpoint)))
                    .map(port -> port.matches("\\d{1,5}") ? Integer.parseInt(port) : -1)
                    .toList();
        }
        List<DiscoveryInfo.Port> listed = tasks.stream()
                .flatMap(task -> Stream.ofNullable(task.task().discovery()))
                .flatMap(discovery -> discovery.ports().stream())
                .toList();
        int defined = definition.map(app -> app.portRequests().size()).orElse(0);
        List<Integer> ports = new ArrayList<>();
        for (int i = 0; i < listed.size(); i++) {
            DiscoveryInfo.Port port = listed.get(i);
            if (listed.size() == defined || i == 0 || !isSamePort(listed.get(i - 1), port)) {
                ports.add("host".equals(port.labels().get("network-scope")) ? port.number() : -1);
            }
        }
        ports.addAll(Collections.nCopies(Math.max(0, defined - ports.size()), -1)); // a later version has fewer
        return List.copyOf(ports);
    }

    private static boolean isSamePort(DiscoveryInfo.Port one, DiscoveryInfo.Port next) {
        return one.number() == next.number()
                && one.name().equals(next.name())
                && !one.protocol().equals(next.protocol());
    }
}
