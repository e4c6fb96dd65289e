package io.slipway.volumes;

import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.DataUse;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.Volume;
import io.slipway.marathonapi.catalogue.Label;
import io.slipway.marathonapi.catalogue.Labels;
import io.slipway.scheduler.Scheduler;
import io.slipway.scheduler.instance.ImageVolumes;
import io.slipway.scheduler.instance.VolumeLocation;
import io.slipway.scheduler.operations.VolumeOperations;
import io.slipway.volumes.backups.DataNodes;
import io.slipway.volumes.backups.DataVolume;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** The scheduler's volumes as backups see them. */
public final class DataVolumes {
    private static final Label SINGLE = Labels.named("SLIPWAY_BACKUP_SINGLE");

    private DataVolumes() {}

    /** Fails unless the scheduler leads. */
    public static CompletableFuture<List<DataVolume>> of(Scheduler scheduler) {
        return scheduler
                .volumes(VolumeOperations::inventory)
                .thenApplyAsync(inventory -> Stream.concat(
                                of(inventory),
                                scheduler.snapshot().root().allApps().values().stream()
                                        .flatMap(DataVolumes::external))
                        .toList());
    }

    /** Leaves out the volumes whose data is in the backups of another one. */
    static Stream<DataVolume> of(VolumeOperations.Inventory inventory) {
        return inventory.volumes().stream()
                .filter(one -> !one.location().doomed())
                .filter(one -> !FirstVolume.covers(one))
                .map(one -> volume(inventory, one));
    }

    private static DataVolume volume(VolumeOperations.Inventory inventory, VolumeOperations.Known known) {
        VolumeLocation at = known.location();
        String app = at.app().toString();
        List<RunSpec> users = known.users();
        DataVolume.Kind kind = at.lost() ? DataVolume.Kind.LOST : DataVolume.Kind.PRESENT;
        String unnamed = at.index() == VolumeLocation.NO_INSTANCE && !at.isHostPath() ? at.persistenceId() : app;
        return new DataVolume(
                at.origin(),
                inventory.framework(),
                at.persistenceId(),
                new DataVolume.Title(
                        app, Objects.requireNonNullElse(at.name(), unnamed), at.index(), at.containerPath()),
                at.isHostPath() ? DataVolume.Kind.HOST_PATH : kind,
                new DataNodes.Node(at.agentId().value(), at.hostname()),
                users.stream().map(user -> labels(user, at, inventory)).toList(),
                users.stream().anyMatch(user -> count(user, inventory) > 1));
    }

    /** The number of volumes that each instance of a definition has. */
    private static long count(RunSpec user, VolumeOperations.Inventory inventory) {
        long ofImages = user.images().isEmpty()
                ? 0
                : inventory.volumes().stream()
                        .map(VolumeOperations.Known::location)
                        .filter(one -> ImageVolumes.isMounted(user, one))
                        .map(VolumeLocation::containerPath)
                        .distinct()
                        .count();
        return user.persistentVolumes().size() + DataUse.of(user).named().size() + ofImages;
    }

    private static Stream<DataVolume> external(AppDefinition app) {
        String id = app.id().toString();
        return Stream.ofNullable(app.container())
                .flatMap(container -> container.volumes().stream())
                .filter(one -> one instanceof Volume.External external && !external.isLocal())
                .map(Volume::containerPath)
                .map(path -> new DataVolume(
                        id + ":" + path,
                        "",
                        "",
                        new DataVolume.Title(id, id, -1, path),
                        DataVolume.Kind.EXTERNAL,
                        new DataNodes.Node("", ""),
                        List.of(app.labels()),
                        false));
    }

    /** Whether its backups are those of an only instance, which cannot run beside the data of others. */
    static boolean isSingleOnly(RunSpec user) {
        return SINGLE.in(user.labels()).equals("true");
    }

    /** An instance that is alone is saved as a whole, and without the dump that it would write for several. */
    private static Map<String, String> labels(RunSpec user, VolumeLocation at, VolumeOperations.Inventory inventory) {
        Map<String, String> labels = new HashMap<>(user.labels());
        if (isSingleOnly(user)) {
            labels.remove("SLIPWAY_BACKUP_OFF");
            labels.put("SLIPWAY_BACKUP_SINGLE", String.valueOf(!isAlone(user, at, inventory)));
        } else if (FirstVolume.savesAll(user) && isAlone(user, at, inventory)) {
            labels.put("SLIPWAY_BACKUP_EXCLUDE", labels.getOrDefault("SLIPWAY_BACKUP_ONLY", ""));
            labels.keySet()
                    .removeAll(List.of("SLIPWAY_BACKUP_BY_FIRST", "SLIPWAY_BACKUP_BEFORE", "SLIPWAY_BACKUP_ONLY"));
        }
        return labels;
    }

    /** While further instances are leaving or stopped, the first one still has data that needs them. */
    private static boolean isAlone(RunSpec user, VolumeLocation at, VolumeOperations.Inventory inventory) {
        return user.instances() <= 1
                && at.index() == 0
                && FirstVolume.others(inventory, at).stream()
                        .allMatch(
                                other -> user.instances() == 1 && other.tasks().isEmpty());
    }
}
