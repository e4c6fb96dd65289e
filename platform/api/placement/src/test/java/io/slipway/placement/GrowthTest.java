package io.slipway.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.Volume;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Headroom;
import io.slipway.resources.Resources;
import io.slipway.resources.Traits;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class GrowthTest {

    private static final AgentId AGENT = new AgentId("a");

    /** Named as by Slipway 0.1.0. */
    private static final Traits.Claim CLAIM = new Traits.Claim("f", "*", "v * 40");

    /** For an instance with 100 MiB of memory and its volume on {@code disk}, whose role may get 50 MiB more. */
    private static Optional<String> grow(String disk, int mem, long size) {
        Resources own = Resources.parse(disk)
                .map(one -> one.with(one.traits().withVolume(new Traits.Volume("v", "", "data", ""))))
                .plus(Resources.parse("cpus:1;mem:100"))
                .map(one -> one.with(one.traits().withClaim(CLAIM)));
        Resources free = Resources.parse("mem:500;disk:1000;disk[PATH:/ssd]:10");
        Requirements wanted = new Requirements(
                PathId.absolute("/db"),
                1,
                Resources.of(1, mem, (double) size),
                List.of(),
                new AcceptedRoles("*", Set.of("*")),
                List.of(),
                null,
                null,
                List.of(new Volume.Persistent("data", Volume.DiskType.PATH, size, null, null, List.of())));
        DataLocation data =
                new DataLocation(AGENT, "host", List.of(), "v *", Map.of("data", new DataLocation.Existing("v", null)));
        return new Growth(new Headroom(Map.of(AGENT, own.plus(free)), Map.of("*", Map.of("mem", 50_000L))))
                .add(wanted, data, Resources.EMPTY);
    }

    @Test
    void onlyTheAdditionHasToFitIntoTheQuota() {
        assertThat(grow("disk:40", 150, 40)).isEmpty();
        assertThat(grow("disk:40", 151, 40)).contains("quotas allow role * only mem:50 more, and it needs 51");
    }

    @Test
    void aVolumeGrowsOnlyOnItsOwnDisk() {
        assertThat(grow("disk[PATH:/ssd]:40", 100, 50)).isEmpty();
        assertThat(grow("disk[PATH:/ssd]:40", 100, 51).orElseThrow()).contains("at most 50 MiB");
        assertThat(grow("disk[MOUNT:/mnt]:80", 100, 80)).isEmpty();
        assertThat(grow("disk[MOUNT:/mnt]:80", 100, 81).orElseThrow()).contains("at most 80 MiB");
    }
}
