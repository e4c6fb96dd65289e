package io.slipway.agent.pressure;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.agent.volume.Volumes;
import io.slipway.mesosapi.PersistentVolume;
import io.slipway.runtime.health.Space;
import io.slipway.runtime.testing.SimulatedTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SpaceWatchTest {
    @Test
    void measuresEachDiskOnceAndAVolumeUntilItIsDeleted(@TempDir Path work) throws IOException {
        Path volume = Files.createDirectory(work.resolve("data"));
        byte[] rows = new byte[1 << 20];
        new Random(1).nextBytes(rows);
        Path file = Files.write(volume.resolve("rows"), rows);
        SpaceWatch watch = new SpaceWatch(
                new Volumes(work, List.of(volume.toString(), work + "/missing")), Runnable::run, new SimulatedTime());
        watch.watch(volume, new PersistentVolume("db#data", "data", 2), "db.1");

        watch.renew().join();
        assertThat(watch.spaces()).extracting(Space::task).containsExactly("", "db.1");
        assertThat(work.toRealPath()).startsWith(Path.of(watch.spaces().get(0).name()));
        assertThat(watch.spaces().get(1).usedBytes()).isBetween(1L << 20, 2L << 20);
        assertThat(watch.spaces().get(1).sizeBytes()).isEqualTo(2L << 20);

        Files.delete(file);
        Files.delete(volume);
        watch.renew().join();
        assertThat(watch.spaces()).singleElement().matches(Space::isDisk);
    }

    @Test
    void aVolumeWithoutATaskIsStillWatchedAfterARestart(@TempDir Path work) throws IOException {
        Path volume = Files.createDirectory(work.resolve("data"));
        Files.writeString(work.resolve("volume-sizes.json"), "{damaged");
        SpaceWatch first = new SpaceWatch(new Volumes(work), Runnable::run, new SimulatedTime());
        first.watch(volume, new PersistentVolume("db#data", "data", 2), "db.1");
        first.renew().join();

        SpaceWatch next = new SpaceWatch(new Volumes(work), Runnable::run, new SimulatedTime());
        assertThat(next.spaces()).containsExactly(first.spaces().get(1));
        Files.delete(volume);
        next.renew().join();
        assertThat(next.spaces()).singleElement().matches(Space::isDisk);
    }
}
