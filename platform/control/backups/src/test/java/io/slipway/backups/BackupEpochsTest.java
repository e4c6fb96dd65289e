package io.slipway.backups;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.backups.store.BackupLocation;
import io.slipway.backups.store.BackupStore;
import io.slipway.backups.store.StoredBackup;
import io.slipway.backups.store.StoredEpochs;
import io.slipway.client.Backups;
import io.slipway.http.LoopbackTransport;
import io.slipway.json.JsonCodec;
import io.slipway.membership.epoch.EpochFiles;
import io.slipway.membership.epoch.Epochs;
import io.slipway.replication.memory.MemoryDisk;
import io.slipway.replication.memory.MemoryLog;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.testing.SimulatedLoop;
import io.slipway.runtime.testing.SimulatedTime;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Masters of several epochs, and with wrong clocks, share one folder. */
class BackupEpochsTest {
    private final SimulatedTime time = new SimulatedTime();
    private final Ids ids = new Ids(new Random(1));
    private BackupStore store;
    private Master old;

    private final class Master {
        final SimulatedLoop loop = time.newLoop("master");
        final MemoryDisk disk;
        final Epochs epochs;
        final ScheduledBackups backups;
        String fenced = "";

        Master(String name, MemoryDisk disk, boolean restored) {
            this.disk = disk;
            MemoryLog log = MemoryLog.single(disk);
            ComponentContext context = new ComponentContext(loop, ids, new Metrics());
            epochs = new Epochs(
                    context,
                    log,
                    new Epochs.Self(
                            name,
                            () -> List.of(URI.create(restored ? "http://new" : "http://old")),
                            door -> new LoopbackTransport(request -> new CompletableFuture<>()),
                            new EpochFiles.Memory(new HashMap<>()),
                            why -> fenced = why),
                    Optional.of(new Epochs.Restore(time.now(), 0)).filter(any -> restored));
            backups = new ScheduledBackups(
                    context,
                    log,
                    new ScheduledBackups.Cluster(
                            name,
                            "m",
                            () -> CompletableFuture.completedFuture(plain()),
                            () -> {},
                            Optional.of(epochs),
                            Optional.empty()),
                    location -> store,
                    Runnable::run);
            log.start();
            epochs.adopted();
            time.advance(Duration.ofSeconds(10));
        }

        private byte[] plain() {
            return PlainBackups.withChecksum(ByteBuffer.allocate(22)
                    .put("SLWPBKUP".getBytes(StandardCharsets.UTF_8))
                    .putInt(1)
                    .putShort((short) 0)
                    .putLong(disk.size())
                    .array());
        }

        void schedule() {
            String body = "{\"to\":\"/b\",\"keep\":2,\"keepDays\":0,\"key\":\"09" + "0".repeat(62) + "\"}";
            var unused = backups.change(new ScheduleUpdate(
                    JsonCodec.PLAIN.read(body.getBytes(StandardCharsets.UTF_8), Backups.ScheduleChange.class)));
            time.settle();
        }

        void run() {
            var unused = backups.request();
            time.advance(Duration.ofSeconds(1));
        }
    }

    @BeforeEach
    void schedule(@TempDir Path folder) {
        store = BackupLocation.of(folder.toString(), "", "", "", "").open();
        old = new Master("prod", new MemoryDisk(), false);
        old.schedule();
        old.run();
    }

    private List<Boolean> inTheFuture() {
        return store.backups().stream()
                .map(backup -> backup.time().isAfter(time.now()))
                .toList();
    }

    @Test
    void aBackupOfAClockThatWasAheadIsNotTheNewestAndExpires() {
        old.loop.setClockAhead(Duration.ofDays(730));
        time.advance(Duration.ofSeconds(58));
        old.loop.setClockAhead(Duration.ZERO);
        time.advance(Duration.ofSeconds(10));
        assertThat(inTheFuture()).containsExactly(false, true);
        time.advance(Duration.ofHours(1));
        assertThat(inTheFuture()).containsExactly(false, false);
        assertThat(store.list()).as("with their marks").hasSize(4);
        assertThat(old.backups.health().problems()).isEmpty();
    }

    @Test
    void aFileOfAnEarlierReleaseIsTheNewestOnlyUntilTheNextBackup() {
        StoredBackup last = store.backups().get(0);
        store.put(
                StoredBackup.of(time.now().plus(Duration.ofDays(730)), last.series(), last.key(), 1)
                        .name(),
                new byte[1]);
        assertThat(inTheFuture()).containsExactly(true, false);
        old.run();
        assertThat(inTheFuture()).containsExactly(false, false, true);
    }

    @Test
    void anOldMasterWritesNothingAfterARestoreAndItsLaterBackupsStay() {
        MemoryDisk backup = old.disk.copy();
        old.run();
        StoredBackup undone = store.backups().get(0);
        Master next = new Master("prod", backup, true);
        old.run();
        assertThat(old.fenced).contains("http://new");
        assertThat(store.backups()).startsWith(undone);
        IntStream.range(0, 3).forEach(any -> next.run());
        assertThat(store.backups()).hasSize(3).endsWith(undone);
        assertThat(new StoredEpochs(store).highest()).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({"prod, true", "trial, false"})
    void theLocationFencesWithinAMinuteButNotForACopy(String name, boolean fences) {
        Master next = new Master(name, old.disk.copy(), true);
        next.schedule();
        next.run();
        time.advance(Duration.ofMinutes(1));
        assertThat(!old.fenced.isEmpty()).isEqualTo(fences);
    }
}
