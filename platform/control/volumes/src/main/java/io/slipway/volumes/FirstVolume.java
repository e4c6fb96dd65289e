package io.slipway.volumes;

import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.catalogue.Label;
import io.slipway.marathonapi.catalogue.Labels;
import io.slipway.scheduler.instance.VolumeLocation;
import io.slipway.scheduler.operations.VolumeOperations.Inventory;
import io.slipway.scheduler.operations.VolumeOperations.Known;
import java.util.List;

/**
 * The rules for a service whose instance 0 has the backups of all instances. A restore of that volume takes the whole
 * service back, because the other instances then copy its data. Pure.
 */
final class FirstVolume {
    private static final Label BY_FIRST = Labels.named("SLIPWAY_BACKUP_BY_FIRST");
    private static final Label OFF = Labels.named("SLIPWAY_BACKUP_OFF");

    private FirstVolume() {}

    static boolean savesAll(RunSpec user) {
        return BY_FIRST.isOn(user.labels());
    }

    /** Whether it belongs to such a service. */
    static boolean savesAll(Known volume) {
        return volume.users().stream().anyMatch(FirstVolume::savesAll);
    }

    /** Whether its data is in the backups of instance 0. */
    static boolean covers(Known volume) {
        return volume.location().index() > 0
                && volume.users().stream().anyMatch(user -> savesAll(user) && !OFF.isOn(user.labels()));
    }

    /** Returns the volumes of the other instances of its app. */
    static List<Known> others(Inventory inventory, VolumeLocation first) {
        return inventory.volumes().stream()
                .filter(one -> one.location().app().equals(first.app())
                        && one.location().index() != first.index())
                .toList();
    }

    /** The loss of one node must not take the data of the others back. */
    static void requireRestorable(Inventory inventory, Known volume) {
        VolumeLocation at = volume.location();
        if (savesAll(volume) && at.index() > 0) {
            throw new ApiError(409, "instance 0 of " + at.app() + " has the backups of all; restore its volume");
        }
        if (savesAll(volume)
                && at.lost()
                && others(inventory, at).stream()
                        .anyMatch(one -> one.wanted() && !one.location().lost())) {
            throw new ApiError(
                    409,
                    "other nodes of " + at.app() + " still have their data, which is newer than the backup. To copy it"
                            + " from them, run: slipway volume remove '" + at.persistenceId() + "'. If they are gone"
                            + " too, first run 'slipway node remove --force' for them");
        }
    }
}
