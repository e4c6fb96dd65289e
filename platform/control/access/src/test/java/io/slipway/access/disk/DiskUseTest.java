package io.slipway.access.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.json.Json;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.RunSpecJson;
import java.util.List;
import org.junit.jupiter.api.Test;

class DiskUseTest {
    private static final DiskUse OVER = holding(200);

    private static DiskUse holding(long used) {
        return new DiskUse(100, List.of(new DiskUse.Stored(List.of("/shop/db#data"), used)));
    }

    private static List<RunSpec> app(String name, int instances, int size) {
        return List.of(RunSpecJson.read(
                Json.parse(("{'id':'/shop/%s','cmd':'db','instances':%d,'version':'2026-01-01T00:00:00.000Z',"
                                + "'container':{'type':'MESOS','volumes':[{'containerPath':'data','mode':'RW','persistent':{'size':%d}}]}}")
                        .formatted(name, instances, size)
                        .replace('\'', '"'))));
    }

    @Test
    void aVolumeCountsWithItsSizeOrItsContent() {
        assertThat(holding(5).counted(app("db", 1, 32))).isEqualTo(32);
        assertThat(OVER.counted(app("db", 1, 32))).isEqualTo(200);
        assertThat(holding(5).counted(List.of())).isEqualTo(5);
    }

    @Test
    void aDatabaseCanAlwaysReturnToItsVolume() {
        assertThat(List.of(List.<RunSpec>of(), app("db", 0, 32), app("db", 1, 32), app("db", 3, 32)))
                .allSatisfy(before ->
                        assertThat(OVER.excess(before, app("db", 1, 32))).isEmpty());
    }

    @Test
    void furtherAndLargerVolumesMustFit() {
        assertThat(OVER.excess(app("db", 1, 32), app("db", 2, 32))).contains(232L);
        assertThat(OVER.excess(app("db", 1, 32), app("db", 1, 300))).contains(300L);
        assertThat(holding(90).excess(List.of(), app("new", 1, 10))).isEmpty();
        assertThat(holding(90).excess(List.of(), app("new", 1, 11))).contains(101L);
    }
}
