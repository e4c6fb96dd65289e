package io.slipway.volumes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.PathId;
import io.slipway.mesosapi.AgentId;
import io.slipway.scheduler.instance.VolumeLocation;
import io.slipway.scheduler.operations.VolumeOperations.Inventory;
import io.slipway.scheduler.operations.VolumeOperations.Known;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FirstVolumeTest {
    private static final PathId APP = PathId.absolute("/kafka");
    private static final Map<String, String> LABELS =
            Map.of("SLIPWAY_BACKUP_BY_FIRST", "true", "SLIPWAY_BACKUP_BEFORE", "dump", "SLIPWAY_BACKUP_ONLY", "copy");

    private static Known volume(int index, int instances, boolean lost) {
        AppDefinition app =
                AppDefinition.of(APP).cmd("true").labels(LABELS).build().withInstances(instances);
        VolumeLocation at =
                new VolumeLocation("v" + index, APP, index, "data", new AgentId("a"), "a", List.of(), false, null);
        boolean wanted = index < instances;
        return new Known(
                lost ? at.asLost() : at, app, null, wanted, List.of(app), wanted && !lost ? List.of("t") : List.of());
    }

    private static Inventory of(Known... volumes) {
        return new Inventory("marathon", List.of(volumes));
    }

    private static List<Map<String, String>> saved(Known... volumes) {
        return DataVolumes.of(of(volumes)).flatMap(one -> one.users().stream()).toList();
    }

    @Test
    void severalInstancesHaveOneDumpAndAnOnlyOneIsSavedWithoutIt() {
        Map<String, String> whole = Map.of("SLIPWAY_BACKUP_EXCLUDE", "copy");

        assertThat(saved(volume(0, 2, false), volume(1, 2, false))).containsExactly(LABELS);
        assertThat(saved(volume(0, 0, false), volume(1, 0, false))).containsExactly(LABELS);
        assertThat(saved(volume(0, 1, false), volume(1, 1, false))).containsExactly(whole);
        assertThat(saved(volume(0, 0, false))).containsExactly(whole);
    }

    @Test
    void theLossOfTheFirstVolumeTakesNoOtherOneBack() {
        Known lost = volume(0, 2, true);
        Known second = volume(1, 2, false);

        FirstVolume.requireRestorable(of(lost, volume(1, 2, true)), lost);
        assertThatThrownBy(() -> FirstVolume.requireRestorable(of(lost, second), lost))
                .hasMessageContaining("slipway volume remove 'v0'");
        assertThatThrownBy(() -> FirstVolume.requireRestorable(of(lost, second), second))
                .hasMessageContaining("instance 0 of /kafka has the backups of all");
    }
}
