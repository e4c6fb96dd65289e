package io.slipway.scheduler.volume;

import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.DataUse;
import io.slipway.marathonapi.NamedVolume;
import io.slipway.marathonapi.PathId;
import io.slipway.placement.Node;
import io.slipway.scheduler.decision.DecisionBuilder;
import io.slipway.scheduler.inplace.VolumeUsers;
import io.slipway.scheduler.instance.VolumeLocation;
import io.slipway.scheduler.instance.VolumeNames;
import io.slipway.scheduler.instance.VolumeTable;
import io.slipway.scheduler.journal.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides requests that name volumes or put data on record. Throws {@link ApiError} to refuse one. */
public record VolumeNaming(DecisionBuilder builder) {

    private VolumeTable table() {
        return builder.core().volumeTable();
    }

    /** Refuses a name that is not valid, or belongs to another volume than that with this id. */
    public void requireFree(String name, String id) {
        if (!name.startsWith("/") || !NamedVolume.isValid(name)) {
            throw ApiError.unprocessable("name '" + name + "': " + NamedVolume.RULE);
        }
        table().named(name).filter(other -> !other.persistenceId().equals(id)).ifPresent(other -> {
            if (name.equals(other.name()) || isMounted(other, name)) {
                throw new ApiError(
                        409,
                        "the volume " + name + " exists already, on " + other.hostname()
                                + "; give that one another name, or remove it first");
            }
            put(other.named(other.names().stream()
                    .filter(earlier -> !earlier.equals(name))
                    .toList()));
        });
    }

    /** For a volume that is removed: its users would get a new one for each of their names. */
    public void requireOneName(VolumeLocation volume) {
        List<String> names =
                volume.names().stream().filter(name -> isMounted(volume, name)).toList();
        if (names.size() > 1) {
            throw new ApiError(
                    409,
                    "its users mount it as " + String.join(" and ", names)
                            + ", and would get separate volumes; first deploy them with one name");
        }
    }

    private boolean isMounted(VolumeLocation volume, String name) {
        VolumeUsers users = builder.data().users();
        return Stream.concat(
                        users.of(volume).stream().map(DataUse::of),
                        users.running(volume).stream().map(users::useOf))
                .anyMatch(use -> use.named().containsKey(name) || use.ownNames().containsValue(name));
    }

    private VolumeLocation put(VolumeLocation volume) {
        builder.record(new Entry.VolumePut(volume));
        return volume;
    }

    /**
     * Creates a volume.
     *
     * @param engine the volume of the node's engine whose data it takes over; null for an empty one
     */
    public VolumeLocation create(String name, Node node, @Nullable String engine, String unique) {
        requireFree(name, "");
        for (VolumeLocation other : builder.core().volumes()) {
            if (engine != null
                    && engine.equals(other.engine())
                    && other.agentId().equals(node.agentId())) {
                if (other.doomed() || other.name() != null) {
                    throw new ApiError(
                            409,
                            "the engine's volume " + engine
                                    + (other.doomed()
                                            ? " is being deleted; try again in two minutes"
                                            : " is " + other.name() + " already"));
                }
                return rename(other.persistenceId(), name);
            }
        }
        PathId group = NamedVolume.groupOf(name);
        String label = NamedVolume.shortName(name);
        return put(VolumeLocation.ofGroup(
                        VolumeNames.id(group, label, VolumeLocation.NO_INSTANCE, unique), group, label, node, engine)
                .named(List.of(name)));
    }

    /** Gives a volume this name. Those that definitions still have for it keep working. */
    public VolumeLocation rename(String id, String name) {
        VolumeLocation volume =
                table().get(id).orElseThrow(() -> new ApiError(409, "volume " + id + " was removed meanwhile"));
        requireFree(name, id);
        PathId group = volume.index() == VolumeLocation.NO_INSTANCE
                ? volume.app()
                : volume.app().parent();
        if (volume.isHostPath()) {
            throw ApiError.unprocessable("a host path gets no name; pack it with tar, and restore that into a volume");
        }
        if (!group.equals(NamedVolume.groupOf(name))) {
            throw ApiError.unprocessable(volume.title() + " belongs to the group " + group + ", so it cannot be " + name
                    + "; back it up, and restore it into a volume there");
        }
        return put(volume.named(Stream.concat(
                        Stream.of(name), volume.names().stream().filter(old -> isMounted(volume, old)))
                .distinct()
                .toList()));
    }

    /**
     * Puts folders on record as the volumes that their ids describe, after the masters were restored from a backup.
     * Returns a sentence about each.
     *
     * @param absent the ids of the volumes on record whose folders do not exist; only these are replaced
     */
    public List<String> recover(List<VolumeLocation> folders, Set<String> absent) {
        List<String> notes = new ArrayList<>();
        for (VolumeLocation folder : folders) {
            boolean unique = folders.stream()
                            .filter(other -> other.nextId("").equals(folder.nextId("")))
                            .count()
                    == 1;
            notes.add("Volume " + folder.persistenceId() + " on " + folder.hostname() + " is not in the backup. "
                    + (unique && recover(folder, absent).isPresent()
                            ? "It is on record again."
                            : "It stays an orphan; 'slipway volume import --from' uses its data."));
        }
        return notes;
    }

    /** Empty if the app or the group has other data in this place. */
    private Optional<VolumeLocation> recover(VolumeLocation folder, Set<String> absent) {
        boolean ofGroup = folder.index() == VolumeLocation.NO_INSTANCE;
        String name = NamedVolume.fullName(folder.app(), folder.containerPath());
        Optional<VolumeLocation> old = ofGroup
                ? table().named(name)
                : table().of(folder.app(), folder.index()).stream()
                        .filter(one -> one.containerPath().equals(folder.containerPath()))
                        .findFirst();
        boolean apart = !ofGroup
                && table().of(folder.app(), folder.index()).stream()
                        .anyMatch(one ->
                                !one.agentId().equals(folder.agentId()) && !absent.contains(one.persistenceId()));
        boolean wiped = builder.core().deployments().stream()
                .flatMap(one -> one.wipe().stream())
                .anyMatch(folder.app()::isWithin);
        if (apart
                || wiped
                || old.filter(one -> !absent.contains(one.persistenceId())).isPresent()) {
            return Optional.empty();
        }
        old.ifPresent(one -> builder.record(new Entry.VolumeRemoved(one.persistenceId())));
        return Optional.of(
                put(old.map(one -> one.copiedTo(folder.persistenceId(), folder.node(), List.of(), folder.disk()))
                        .orElse(ofGroup ? folder.named(List.of(name)) : folder)));
    }
}
