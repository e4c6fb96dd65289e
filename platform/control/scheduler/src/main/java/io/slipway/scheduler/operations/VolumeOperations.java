package io.slipway.scheduler.operations;

import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.DataUse;
import io.slipway.marathonapi.NamedVolume;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.ServiceLabels;
import io.slipway.marathonapi.catalogue.Label;
import io.slipway.marathonapi.catalogue.Labels;
import io.slipway.mesosapi.Fleet;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.placement.Node;
import io.slipway.placement.Strategy;
import io.slipway.scheduler.decision.DecisionBuilder;
import io.slipway.scheduler.health.Serving;
import io.slipway.scheduler.inplace.VolumeHolds;
import io.slipway.scheduler.inplace.VolumeUsers;
import io.slipway.scheduler.instance.ImageVolumes;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.VolumeLocation;
import io.slipway.scheduler.journal.Entry;
import io.slipway.scheduler.state.SchedulerCore;
import io.slipway.scheduler.volume.Household;
import io.slipway.scheduler.volume.NodeChoice;
import io.slipway.scheduler.volume.VolumeNaming;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides about single volumes. Throws {@link ApiError} if that is impossible; then nothing has changed. */
public final class VolumeOperations {
    private static final Label BLOCKS_RESTORE = Labels.named("SLIPWAY_BLOCKS_RESTORE");

    private final DecisionBuilder builder;
    private final SchedulerCore core;
    private final VolumeUsers users;
    private final Set<String> defaultRoles;
    private final Strategy strategy;

    /** @param defaultRoles the resource roles accepted by apps that list none */
    public VolumeOperations(DecisionBuilder builder, Set<String> defaultRoles, Strategy strategy) {
        this.builder = builder;
        this.core = builder.core();
        this.users = builder.data().users();
        this.defaultRoles = defaultRoles;
        this.strategy = strategy;
    }

    /**
     * A volume on record.
     *
     * @param app null if it was removed, or the volume belongs to a group
     * @param sizeMb null if no definition has the volume
     * @param wanted whether a task has the volume, or an instance is about to
     * @param users the apps, pods and jobs whose definitions mount it
     * @param tasks the ids of those that have it; one for each instance of a pod
     */
    public record Known(
            VolumeLocation location,
            @Nullable RunSpec app,
            @Nullable Long sizeMb,
            boolean wanted,
            List<RunSpec> users,
            List<String> tasks) {
        /** One of its tasks; null if none uses it. */
        public @Nullable String task() {
            return tasks.isEmpty() ? null : tasks.get(0);
        }
    }

    /** @param framework the scheduler's; empty before it has one */
    public record Inventory(String framework, List<Known> volumes) {}

    /** All volumes, also those that are being destroyed. */
    public Inventory inventory() {
        List<Known> all = new ArrayList<>();
        core.volumes().forEach(volume -> all.add(known(volume)));
        FrameworkId framework = core.frameworkId();
        return new Inventory(framework == null ? "" : framework.value(), all);
    }

    /** Names volumes, and puts data on record. */
    public VolumeNaming naming() {
        return new VolumeNaming(builder);
    }

    private Known known(VolumeLocation volume) {
        boolean ofGroup = volume.index() == VolumeLocation.NO_INSTANCE && !volume.isHostPath();
        Optional<RunSpec> app = ofGroup ? Optional.empty() : core.runSpec(volume.app());
        List<RunSpec> all = users.of(volume);
        Optional<Long> size = app.flatMap(own -> VolumeUsers.definedSize(own, volume))
                .or(() -> Optional.of(volume.sizeMb()).filter(mb -> mb > 0))
                .or(() -> all.stream()
                        .flatMap(user -> volume.names().stream()
                                .flatMap(name -> Stream.ofNullable(
                                        DataUse.of(user).named().get(name))))
                        .max(Long::compare));
        List<String> tasks = Stream.concat(
                        users.running(volume).stream().map(one -> one.taskId().value()), jobTasks(volume))
                .toList();
        return new Known(
                volume,
                app.orElse(null),
                size.orElse(null),
                !tasks.isEmpty() || users.definitions(volume).stream().anyMatch(user -> wants(user, volume)),
                all,
                tasks);
    }

    private boolean wants(RunSpec app, VolumeLocation volume) {
        boolean ofImage = ImageVolumes.isMounted(app, volume);
        if (ofImage && app.isOnEveryNode()) {
            return false; // only while a task has it
        }
        if (!ofImage && VolumeUsers.definedSize(app, volume).isEmpty()) {
            return app.instances() > 0
                    && (volume.name() != null
                            || core.volumeTable().hostPaths(app.id()).stream()
                                    .anyMatch(seat -> seat.agentId().equals(volume.agentId())));
        }
        List<Instance> all = core.instances(app.id());
        return all.stream().anyMatch(one -> one.index() == volume.index())
                || (volume.index() < app.instances()
                        && all.stream().filter(Instance::counts).count() < app.instances());
    }

    private Stream<String> jobTasks(VolumeLocation volume) {
        return users.jobs(volume).stream().flatMap(job -> job.tasks().stream());
    }

    private VolumeLocation present(VolumeLocation volume) {
        return core.volumeTable()
                .get(volume.persistenceId())
                .orElseThrow(() -> new ApiError(409, "volume " + volume.persistenceId() + " was removed meanwhile"));
    }

    /** All volumes that have to move with this one, itself included. */
    public List<VolumeLocation> together(VolumeLocation volume) {
        return Household.of(core, users, present(volume)).volumes().values().stream()
                .filter(one -> one.agentId().equals(volume.agentId()))
                .toList();
    }

    /** The hold for the users of a volume, which {@link #stop} puts in force. */
    public VolumeHolds.Hold holdFor(VolumeLocation volume, String reason) {
        return holdFor(List.of(present(volume)), reason);
    }

    /** The same for several volumes. */
    public VolumeHolds.Hold holdFor(List<VolumeLocation> volumes, String reason) {
        return new VolumeHolds.Hold(
                volumes.get(0).app(),
                volumes.get(0).index(),
                volumes.stream().map(VolumeLocation::persistenceId).collect(Collectors.toSet()),
                reason);
    }

    /** Kills the tasks that have these volumes, and launches none until the release. Returns whether there were any. */
    public boolean stop(VolumeHolds.Hold hold) {
        List<Instance> running = running(hold);
        builder.data().holds().add(hold, users::jobsSettled);
        running.stream().filter(one -> !one.isToBeKilled()).forEach(one -> builder.restart(one, hold.reason()));
        return !running.isEmpty();
    }

    private List<VolumeLocation> volumes(VolumeHolds.Hold hold) {
        return hold.volumes().stream()
                .sorted()
                .map(id -> core.volumeTable().get(id).orElseThrow(() -> changed(hold)))
                .toList();
    }

    private static ApiError changed(VolumeHolds.Hold hold) {
        return new ApiError(409, "the volumes of " + hold.app() + " have changed meanwhile");
    }

    /** The run of a job is never killed for this, because it may not be repeated. */
    private List<Instance> running(VolumeHolds.Hold hold) {
        volumes(hold).stream().flatMap(this::jobTasks).findFirst().ifPresent(task -> {
            throw new ApiError(409, "the task " + task + " of a job uses it; try again when that run has ended");
        });
        for (Entry.WriterAbandoned writer : core.abandonedWriters()) {
            if (hold.volumes().stream().map(VolumeUsers::mountKey).anyMatch(writer.volumes()::contains)) {
                throw new ApiError(
                        409,
                        "a task on the unreachable node " + writer.host()
                                + " may still write to it; try again when that node is back");
            }
        }
        List<Instance> running = volumes(hold).stream()
                .flatMap(one -> users.running(one).stream())
                .distinct()
                .toList();
        running.stream()
                .filter(one -> one.condition().isUnreachable())
                .findFirst()
                .ifPresent(one -> {
                    throw new ApiError(
                            409,
                            "instance " + one.index() + " of " + one.app()
                                    + " is unreachable; try again when its node is back");
                });
        return running;
    }

    /** Whether no task has the volumes. Fails if the hold has not lasted, or one of them is gone. */
    public boolean isStopped(VolumeHolds.Hold hold) {
        if (!builder.data().holds().has(hold)) {
            throw new ApiError(409, "another master has led meanwhile");
        }
        return builder.data().holds().isSettled(hold) && running(hold).isEmpty();
    }

    /** Whether stopping the users of a volume would take a second node from a service with plans. */
    public boolean endangersService(VolumeLocation volume) {
        return users.running(volume).stream()
                .anyMatch(user -> core.runSpec(user.app())
                        .filter(app -> ServiceLabels.isUpdatedByPlan(app) && Serving.isServing(app, user))
                        .filter(app -> core.instances(app.id()).stream()
                                .anyMatch(one -> one.isToBeKilled() || !Serving.isServing(app, one)))
                        .isPresent());
    }

    /**
     * The running clients whose reads would copy newer data from other replicas into this volume after its restore.
     * None for a lost volume, so that nothing delays the recovery of a cluster.
     */
    public List<PathId> blockersOfRestore(VolumeLocation volume) {
        if (volume.lost() || core.instances(volume.app()).stream().allMatch(one -> one.index() == volume.index())) {
            return List.of();
        }
        return core.root()
                .allRunSpecs()
                .filter(client -> BLOCKS_RESTORE
                        .given(client.labels())
                        .map(PathId::parse)
                        .filter(id -> id.segments().equals(volume.app().segments()))
                        .isPresent())
                .filter(client ->
                        client.instances() > 0 || !core.instances(client.id()).isEmpty())
                .map(RunSpec::id)
                .sorted()
                .toList();
    }

    /**
     * Where copies of these volumes would be on one of the nodes, in their order. A lost volume joins those of its
     * users that exist.
     */
    public List<VolumeLocation> relocate(List<VolumeLocation> volumes, Fleet fleet, List<Node> among, String unique) {
        volumes.forEach(this::requireMovable);
        volumes.stream()
                .filter(one -> !one.lost())
                .flatMap(one -> users.definitions(one).stream())
                .filter(user -> !ServiceLabels.isUpdatedByPlan(user)
                        && !DataUse.leftByMove(user).isEmpty())
                .findFirst()
                .ifPresent(user -> {
                    throw new ApiError(
                            409,
                            user.id() + " also writes to " + String.join(", ", DataUse.leftByMove(user))
                                    + " of its node, which is not moved; if it can"
                                    + " do without that, give it 'movable: true'");
                });
        Household household = Household.of(core, users, volumes.get(0));
        Optional<VolumeLocation> anchor =
                household.anchor().filter(any -> volumes.get(0).lost());
        List<Node> nodes = among.stream()
                .filter(node -> anchor.isEmpty() || anchor.get().agentId().equals(node.agentId()))
                .toList();
        if (nodes.isEmpty() && anchor.isPresent()) {
            throw new ApiError(
                    409,
                    "it has to be on " + anchor.get().hostname() + ", because its users also mount "
                            + anchor.get().title());
        }
        return new NodeChoice(core, fleet, defaultRoles, strategy).relocate(household, volumes, nodes, unique);
    }

    /** Returns the volume if its users would find its data in another folder. */
    public VolumeLocation requireMovable(VolumeLocation volume) {
        String engine = volume.engine();
        for (RunSpec user : users.definitions(volume)) {
            if (engine != null && DataUse.of(user).engineVolumes().contains(engine)) {
                throw new ApiError(
                        409,
                        user.id() + " mounts the engine's volume " + engine
                                + ", and would not follow the data. Deploy its Compose file again; or give"
                                + " the volume a name with 'slipway volume name', and mount it as 'named'");
            }
        }
        return volume;
    }

    /** Gives the stopped users these copies in place of the held volumes, whose folders stay. */
    public List<VolumeLocation> exchange(VolumeHolds.Hold hold, List<VolumeLocation> copies) {
        if (!isStopped(hold)) {
            throw new ApiError(409, "an instance of " + hold.app() + " has started meanwhile");
        }
        List<VolumeLocation> old = volumes(hold);
        old.forEach(this::requireMovable);
        boolean leaves =
                !old.get(0).lost() && !old.get(0).agentId().equals(copies.get(0).agentId());
        if (!names(old).equals(names(copies)) || (leaves && !old.containsAll(together(old.get(0))))) {
            throw changed(hold);
        }
        copies.forEach(copy -> builder.record(new Entry.VolumePut(copy)));
        old.forEach(one -> builder.record(new Entry.VolumeRemoved(one.persistenceId())));
        return copies;
    }

    private static Set<List<String>> names(List<VolumeLocation> volumes) {
        return volumes.stream().map(VolumeLocation::names).collect(Collectors.toSet());
    }

    /** Destroys the volumes at or below a path as far as nobody has them, and returns those that still exist. */
    public List<String> removeWithin(PathId path) {
        List<String> left = new ArrayList<>();
        for (Known known : inventory().volumes()) {
            VolumeLocation volume = known.location();
            if (volume.names().isEmpty()
                    ? volume.app().isWithin(path)
                    : volume.names().stream()
                            .allMatch(name -> NamedVolume.groupOf(name).isWithin(path))) {
                left.add("the volume " + volume.title() + " on " + volume.hostname());
                if (!volume.doomed() && !known.wanted() && known.tasks().isEmpty()) {
                    remove(volume);
                }
            }
        }
        return left;
    }

    /** Destroys a volume that nobody has, or gives up a lost one or the record of a host path. */
    public VolumeLocation remove(VolumeLocation volume) {
        Known known = known(present(volume));
        if (!known.location().lost() && (volume.isHostPath() ? !known.tasks().isEmpty() : known.wanted())) {
            String who = volume.name() == null && volume.index() >= 0
                    ? "instance " + volume.index() + " of " + volume.app()
                    : known.users().stream()
                            .map(user -> user.id().toString())
                            .reduce((one, other) -> one + ", " + other)
                            .orElse("task " + known.task());
            throw new ApiError(
                    409,
                    "volume " + volume.persistenceId() + " is in use by " + who
                            + "; scale that down or remove it first");
        }
        naming().requireOneName(known.location());
        builder.destroy(List.of(known.location()));
        return volume;
    }

    /** Lets the users of a volume whose folder is missing start with a new one. Should the folder return, it stays. */
    public VolumeLocation forget(VolumeLocation volume) {
        naming().requireOneName(present(volume));
        if (!known(volume).tasks().isEmpty()) {
            throw new ApiError(409, "a task is starting with volume " + volume.title() + "; try again");
        }
        builder.record(new Entry.VolumeRemoved(volume.persistenceId()));
        return volume;
    }
}
