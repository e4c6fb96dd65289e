package io.slipway.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.marathonapi.Constraint;
import io.slipway.marathonapi.Volume;
import io.slipway.mesosapi.AgentId;
import io.slipway.resources.Resources;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DisksTest {
    private static final Resources DISKS = Resources.parse(
            "disk:100;disk[PATH:/ssd]:50;disk[PATH:/hdd]:500;disk[MOUNT:/mnt/a]:80;disk[MOUNT:/mnt/b]:40");

    private static Volume.Persistent volume(Volume.DiskType type, long size, Long most, Constraint... constraints) {
        return new Volume.Persistent("data", type, size, most, null, List.of(constraints));
    }

    private static String chosen(Volume.Persistent... volumes) {
        Disks disks = Disks.choose(List.of(volumes), null, DISKS, Set.of());
        return disks.problem() == null
                ? disks.chosen().toString()
                : disks.problem().words();
    }

    @Test
    void eachTypeHasItsOwnDisks() {
        assertThat(chosen(volume(Volume.DiskType.ROOT, 10, null))).isEqualTo("[disk:10]");
        assertThat(chosen(volume(Volume.DiskType.ROOT, 101, null)))
                .contains("has 100 MiB of disk free for volume 'data'");
        assertThat(chosen(volume(Volume.DiskType.PATH, 10, null))).isEqualTo("[disk[PATH:/hdd]:10]");
        assertThat(chosen(volume(
                        Volume.DiskType.PATH, 10, null, new Constraint("path", Constraint.Operator.LIKE, ".*ssd"))))
                .isEqualTo("[disk[PATH:/ssd]:10]");
    }

    @Test
    void aVolumeGetsTheSmallestMountDiskAsAWhole() {
        Volume.Persistent small = volume(Volume.DiskType.MOUNT, 10, null);
        assertThat(chosen(small, small)).isEqualTo("[disk[MOUNT:/mnt/b]:40, disk[MOUNT:/mnt/a]:80]");
        assertThat(chosen(small, small, small))
                .contains("has no free mount disk of 10 MiB or more", "disk[MOUNT:/mnt/a]:10");
        assertThat(chosen(volume(Volume.DiskType.MOUNT, 41, 79L))).contains("of 41 to 79 MiB");
    }

    @Test
    void aVolumeWithDataStaysOnItsDiskAndIsNotCreatedTwice() {
        List<Volume.Persistent> wanted = List.of(volume(Volume.DiskType.PATH, 10, null));
        DataLocation data = new DataLocation(
                new AgentId("a"), "a", List.of(), "claim", Map.of("data", new DataLocation.Existing("v", "/ssd")));
        assertThat(Disks.choose(wanted, data, DISKS, Set.of()).chosen()).hasToString("[disk[PATH:/ssd]:10]");
        assertThat(Disks.choose(wanted, data, DISKS, Set.of("v")).problem().words())
                .contains("does not offer it yet");
        assertThat(Disks.choose(wanted, data, Resources.parse("disk[PATH:/hdd]:500"), Set.of())
                        .problem()
                        .words())
                .contains("the disk /ssd, which has the data");
    }
}
