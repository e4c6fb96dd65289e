package io.slipway.scheduler.tasks;

import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.PodDefinition;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.Timestamps;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.ContainerInfo;
import io.slipway.mesosapi.Survivors;
import io.slipway.mesosapi.agent.FromAgent;
import io.slipway.placement.Node;
import io.slipway.replication.Decision;
import io.slipway.resources.Attributes;
import io.slipway.scheduler.app.Versions;
import io.slipway.scheduler.decision.ApiEvents;
import io.slipway.scheduler.decision.DecisionBuilder;
import io.slipway.scheduler.decision.Effect;
import io.slipway.scheduler.deployment.ScaleRules;
import io.slipway.scheduler.group.TreeDiff;
import io.slipway.scheduler.instance.Condition;
import io.slipway.scheduler.instance.Goal;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.InstanceId;
import io.slipway.scheduler.instance.InstanceMachine;
import io.slipway.scheduler.instance.VolumeLocation;
import io.slipway.scheduler.instance.VolumeNames;
import io.slipway.scheduler.instance.VolumeTable;
import io.slipway.scheduler.journal.Entry;
import io.slipway.scheduler.launch.FoundInstance;
import io.slipway.scheduler.state.SchedulerCore;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Brings the instances and volumes of one app from a backup up to what really runs. It kills nothing and destroys no
 * volume. Afterwards the usual rules apply: missing instances start, and tasks without an instance are stopped.
 * Instances of an app that the backup lacks become {@linkplain Instance#isOrphan() orphans}.
 */
public final class Adoption {
    private final DecisionBuilder builder;
    private final SchedulerCore core;
    private final PathId id;
    private final Map<Integer, Instance> adopted = new TreeMap<>();
    private final List<String> notes = new ArrayList<>();

    private Adoption(DecisionBuilder builder, PathId id) {
        this.builder = builder;
        this.core = builder.core();
        this.id = id;
    }

    /** Adopts the tasks of all apps and pods. Replies with sentences for the operator. */
    public static Decision<Entry, Effect, List<String>> decide(DecisionBuilder builder, Survivors survivors) {
        Map<PathId, List<FoundInstance>> found = FoundInstance.among(
                        survivors, builder.core().frameworkId())
                .stream()
                .collect(Collectors.groupingBy(one -> one.id().app()));
        Set<PathId> apps = new TreeSet<>(builder.core().everyApp());
        apps.addAll(found.keySet());
        List<String> notes = new ArrayList<>();
        Map<PathId, RunSpec> grown = new TreeMap<>();
        int count = 0;
        for (PathId app : apps) {
            Adoption adoption = new Adoption(builder, app);
            adoption.adopt(
                    found.getOrDefault(app, List.of()), survivors.agents().keySet());
            builder.core().runSpec(app).flatMap(adoption::grown).ifPresent(larger -> grown.put(app, larger));
            notes.addAll(adoption.notes);
            count += adoption.adopted.size();
        }
        keepNamedVolumes(builder, survivors);
        if (!grown.isEmpty()) {
            scaleUp(builder, grown);
        }
        notes.add(0, "Running instances of apps and pods that were adopted: " + count + ".");
        return builder.decide(notes);
    }

    /** Tasks show where the volumes are that were created, named or moved after the backup. */
    private static void keepNamedVolumes(DecisionBuilder builder, Survivors survivors) {
        VolumeTable table = builder.core().volumeTable();
        for (FromAgent.RunningTask running : survivors.of(builder.core().frameworkId())) {
            Node node = new Node(
                    running.task().agentId(), survivors.agentOf(running.task()).hostname(), Attributes.NONE);
            for (ContainerInfo.Source.Named mount : running.task().namedVolumes()) {
                Optional<VolumeLocation> old = table.named(mount.name()).or(() -> ofImage(builder.core(), mount.id()));
                if (running.latest().state().terminal()
                        || old.filter(one -> one.persistenceId().equals(mount.id()))
                                .isPresent()) {
                    continue;
                }
                old.ifPresent(one -> builder.record(new Entry.VolumeRemoved(one.persistenceId())));
                VolumeLocation now = table.get(mount.id())
                        .or(() -> old.filter(any -> mount.engine() == null)
                                .map(one -> one.copiedTo(mount.id(), node, List.of(), mount.disk())))
                        .or(() -> VolumeLocation.ofFolder(mount.id(), node, mount.disk(), mount.engine()))
                        .orElse(null);
                if (now != null && mount.name().equals(mount.id())) { // the volume of an image has no name
                    builder.record(new Entry.VolumePut(now));
                } else if (now != null) {
                    builder.record(
                            new Entry.VolumePut(now.named(Stream.concat(Stream.of(mount.name()), now.names().stream())
                                    .distinct()
                                    .toList())));
                }
            }
        }
    }

    /** The record of the volume that an instance has for its image, given the id of any copy of that. */
    private static Optional<VolumeLocation> ofImage(SchedulerCore core, String id) {
        return core.volumeTable()
                .get(id)
                .or(() -> VolumeNames.parse(id)
                        .flatMap(parts -> core.volumeTable().of(parts.app(), parts.index()).stream()
                                .filter(one -> one.containerPath().equals(parts.containerPath()))
                                .findFirst()))
                .filter(one -> one.isOfImage() && one.name() == null);
    }

    /** Needs no deployment, because the instances run. One from the backup must not scale them down again. */
    private static void scaleUp(DecisionBuilder builder, Map<PathId, RunSpec> grown) {
        Group before = builder.core().root();
        Instant version = nextVersion(builder);
        Group after = before;
        for (RunSpec app : grown.values()) {
            after = after.withRunSpec(app, version);
        }
        builder.record(TreeDiff.between(before, after, version));
        builder.core()
                .deploymentsOf(grown.keySet())
                .forEach(deployment -> builder.record(new Entry.DeploymentPut(deployment.leadingTo(grown))));
    }

    private static Instant nextVersion(DecisionBuilder builder) {
        Instant last = builder.core().root().version();
        return builder.now().isAfter(last) ? builder.now() : last.plusMillis(1);
    }

    private void adopt(List<FoundInstance> found, Set<AgentId> agents) {
        Optional<RunSpec> app = core.runSpec(id);
        boolean unknown = false;
        for (FoundInstance one : found) {
            if (app.isPresent() ? one.isPod() == (app.get() instanceof PodDefinition) : isOrphan(one)) {
                adopt(app, one);
            } else if (core.instances().get(one.id()).isEmpty()) {
                unknown = true;
                one.index()
                        .filter(any -> app.isEmpty())
                        .ifPresent(index -> keepVolumes(one.volumes(one.run(Optional.empty()), index)));
            }
        }
        if (unknown) {
            notes.add(id + " was removed and added again, and the backup has the earlier one: the later tasks are"
                    + " stopped. Add it again; its volumes stay on the disk.");
        }
        if (app.isEmpty() && !adopted.isEmpty()) {
            notes.add(id + " is not in the backup. Its tasks keep running, but are not replaced and get no requests"
                    + " from edge. Deploy it again, or stop them: slipway app remove " + id);
        }
        dropLostTasks(app.filter(core::isStationary).isPresent(), found, agents);
        app.ifPresent(this::describe);
    }

    /** Not if the backup was made while an app with this id was being removed. */
    private boolean isOrphan(FoundInstance found) {
        return core.deploymentOf(id).isEmpty()
                && core.instances().get(found.id()).map(Instance::isOrphan).orElse(true);
    }

    private void adopt(Optional<RunSpec> app, FoundInstance found) {
        Optional<Instance> known = core.instances().get(found.id());
        if (known.filter(one -> one.incarnation() > found.incarnation()).isPresent()) {
            return; // given up before the backup
        }
        int index = known.map(Instance::index).or(found::index).orElse(0);
        if (adopted.containsKey(index)
                && app.map(core::isStationary)
                        .orElseGet(() -> !found.run(app).volumes().isEmpty())) {
            notes.add(id + " has two instances with index " + index + ": that on "
                    + found.agent().hostname() + " is stopped, and its volumes stay on the disk.");
            return;
        }
        while (adopted.containsKey(index)) {
            index++;
        }
        Instance instance = known.isPresent()
                        && known.get().run() != null
                        && known.get().incarnation() == found.incarnation()
                        && known.get().index() == index
                ? known.get()
                : launched(app, found, index);
        for (FromAgent.RunningTask task : found.tasks()) {
            ImageVolumeReports.record(builder, instance, task.latest());
            if (InstanceMachine.reported(instance, task.latest(), builder.now())
                    instanceof InstanceMachine.Outcome.Changed changed) {
                instance = changed.instance();
            }
        }
        adopted.put(index, instance);
        if (!known.equals(Optional.of(instance))) {
            builder.put(instance);
            builder.publish(ApiEvents.instanceChanged(instance, instance.condition(), builder.now()));
            keepVolumes(found.volumes(instance.placed(), index));
        }
    }

    /** A version that the backup lacks counts as outdated, so the next deployment replaces it. */
    private Instance launched(Optional<RunSpec> app, FoundInstance found, int index) {
        Instant version = found.version().or(() -> app.map(RunSpec::version)).orElse(builder.now());
        Optional<RunSpec> own = core.trees().versions(id).stream()
                .filter(one -> !version.isBefore(millis(one.versionInfo().lastConfigChangeAt()))
                        && !version.isAfter(one.version()))
                .findFirst();
        return new Instance(
                found.id(),
                id,
                version,
                own.map(one -> one.versionInfo().lastConfigChangeAt())
                        .orElse(app.isPresent() ? version : Instance.ORPHANED),
                index,
                found.isPaused() ? Goal.PAUSED : Goal.RUNNING,
                Condition.PROVISIONED,
                builder.now(),
                builder.now(),
                found.incarnation(),
                null,
                found.run(own.or(() -> app)));
    }

    private static Instant millis(Instant time) {
        return time.truncatedTo(ChronoUnit.MILLIS);
    }

    /** Records the volumes of one instance in place of those that its index had before they were replaced. */
    private void keepVolumes(List<VolumeLocation> volumes) {
        if (volumes.isEmpty()
                || core.deploymentOf(id).filter(one -> one.wipe().contains(id)).isPresent()) {
            return; // that deployment destroys all volumes on record, but was meant for those of an earlier app
        }
        for (VolumeLocation old : core.volumes(id)) {
            boolean replaced = volumes.stream()
                    .anyMatch(one -> one.index() == old.index()
                            && !one.persistenceId().equals(old.persistenceId())
                            && (one.containerPath().equals(old.containerPath())
                                    || !one.agentId().equals(old.agentId())));
            if (replaced) {
                builder.record(new Entry.VolumeRemoved(old.persistenceId()));
            }
        }
        for (VolumeLocation volume : volumes) {
            builder.record(new Entry.VolumePut(core.volumeTable().of(id, volume.index()).stream()
                    .filter(old -> old.containerPath().equals(volume.containerPath()))
                    .findFirst()
                    .map(old -> old.copiedTo(volume.persistenceId(), volume.node(), volume.ports(), volume.disk()))
                    .orElse(volume)));
        }
    }

    /** Tasks that ended long ago are no failures now, and must not outlast adopted ones when the app is scaled. */
    private void dropLostTasks(boolean resident, List<FoundInstance> found, Set<AgentId> agents) {
        Set<InstanceId> kept = core.runSpec(id).isEmpty()
                ? found.stream().map(FoundInstance::id).collect(Collectors.toSet())
                : adopted.values().stream().map(Instance::id).collect(Collectors.toSet());
        int vacant = core.runSpec(id)
                        .map(app -> ScaleRules.wanted(app, core.instances(id)))
                        .orElse(0)
                - adopted.size();
        List<Instance> lost = core.instances(id).stream()
                .filter(instance -> !kept.contains(instance.id()))
                .sorted(Comparator.comparing(instance -> !mayRun(instance, agents)))
                .toList();
        for (Instance instance : lost) {
            boolean replaceable = !resident && !instance.isOrphan();
            if (adopted.containsKey(instance.index()) || !instance.goal().stays() || (vacant-- <= 0 && replaceable)) {
                builder.record(new Entry.InstanceRemoved(instance.id()));
            } else if (instance.run() != null && !mayRun(instance, agents)) {
                builder.put(InstanceMachine.withoutTask(instance, builder.now()));
            }
        }
    }

    private static boolean mayRun(Instance instance, Set<AgentId> agents) {
        return instance.run() != null && !agents.contains(instance.placed().agentId());
    }

    private void describe(RunSpec app) {
        if (hasLaterTasks(app)) {
            notes.add(id + " was changed or restarted after the backup. Its tasks keep running, but new ones get the"
                    + " definition of " + Timestamps.format(app.version()) + ": deploy the present one again.");
        }
    }

    private boolean hasLaterTasks(RunSpec app) {
        return adopted.values().stream().anyMatch(instance -> instance.version().isAfter(app.version()));
    }

    /**
     * The app with room for all its instances, if it has more than in the backup. Those with volumes count even while
     * they are down. Without later tasks, the surplus is that of a deployment which the backup continues.
     */
    private Optional<RunSpec> grown(RunSpec app) {
        Set<Integer> indexes = new TreeSet<>(adopted.keySet());
        if (app.isResident()) {
            core.instances(id).stream().filter(Instance::counts).forEach(one -> indexes.add(one.index()));
        }
        adopted.values().stream().filter(one -> !one.counts()).forEach(one -> indexes.remove(one.index()));
        if (indexes.size() <= app.instances() || app.isOnEveryNode() || !hasLaterTasks(app)) {
            return Optional.empty();
        }
        if (app.isSingleInstance() || core.split(id).isPresent()) {
            notes.add(id + " is scaled from " + indexes.size() + " to " + app.instances() + ", as in the backup.");
            return Optional.empty();
        }
        notes.add(id + " keeps its " + indexes.size() + " instances; the backup has " + app.instances() + ".");
        return Optional.of(Versions.stamp(app, app.withInstances(indexes.size()), nextVersion(builder)));
    }
}
