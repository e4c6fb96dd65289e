package io.slipway.backups;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.backups.file.BackupException;
import io.slipway.backups.store.BackupLocation;
import io.slipway.backups.store.BackupStore;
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
import io.slipway.runtime.testing.SimulatedTime;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster and its restores share one folder. */
class RevocationsTest {
    private final SimulatedTime time = new SimulatedTime();
    private final Ids ids = new Ids(new Random(1));
    private BackupStore store;
    private boolean reachable = true;
    private Optional<Path> home = Optional.empty();
    private Master first;
    private MemoryDisk backup;

    private final class Master implements Rights {
        final Set<String> users;
        final Set<String> denied = new TreeSet<>();
        final Revocations revocations;
        final ScheduledBackups backups;

        Master(String name, MemoryDisk disk, boolean restored, String... users) {
            this.users = new TreeSet<>(List.of(users));
            MemoryLog log = MemoryLog.single(disk);
            ComponentContext context = new ComponentContext(time.newLoop("master"), ids, new Metrics());
            Epochs epochs = new Epochs(
                    context,
                    log,
                    new Epochs.Self(
                            name,
                            () -> List.of(URI.create("http://master")),
                            _ -> new LoopbackTransport(_ -> new CompletableFuture<>()),
                            new EpochFiles.Memory(new HashMap<>()),
                            _ -> {}),
                    Optional.of(new Epochs.Restore(time.now(), 0)).filter(_ -> restored));
            revocations = new Revocations(this, epochs, home);
            backups = new ScheduledBackups(
                    context,
                    log,
                    new ScheduledBackups.Cluster(
                            name, "m", CompletableFuture::new, () -> {}, Optional.of(epochs), Optional.of(revocations)),
                    _ -> open(),
                    Runnable::run);
            log.start();
            pass();
            epochs.adopted();
            pass();
        }

        @Override
        public List<Right> given() {
            return users.stream()
                    .map(user -> new Right(user, "", () -> users.remove(user)))
                    .toList();
        }

        @Override
        public Set<String> denied() {
            return Set.copyOf(denied);
        }

        @Override
        public void deny(String entry) {
            denied.add(entry);
        }
    }

    private BackupStore open() {
        if (!reachable) {
            throw new BackupException("the bucket is down");
        }
        return store;
    }

    private void pass() {
        time.advance(Duration.ofSeconds(6));
    }

    private Master restore(String... users) {
        return new Master("prod", backup.copy(), true, users);
    }

    @BeforeEach
    void schedule(@TempDir Path folder) {
        store = BackupLocation.of(folder.toString(), "", "", "", "").open();
        MemoryDisk disk = new MemoryDisk();
        first = new Master("prod", disk, false, "ann", "bob", "cleo");
        String body = "{\"to\":\"/b\",\"key\":\"09" + "0".repeat(62) + "\"}";
        var _ = first.backups.change(new ScheduleUpdate(
                JsonCodec.PLAIN.read(body.getBytes(StandardCharsets.UTF_8), Backups.ScheduleChange.class)));
        pass();
        backup = disk.copy();
    }

    @Test
    void aRestoreRevokesWhatWasRevokedAndNotGivenAgain() {
        first.users.removeAll(List.of("ann", "bob"));
        first.denied.add("agent a");
        pass();
        first.users.add("bob");
        pass();

        Master restored = restore("ann", "bob", "cleo");

        assertThat(restored.users).containsExactly("bob", "cleo");
        assertThat(restored.denied).containsExactly("agent a");
        assertThat(restored.revocations.repeated()).isCompletedWithValue(List.of("Revoked again: ann."));
    }

    @Test
    void theRestoreOfAnEarlyBackupTakesNothingFromALaterOneAndPassesRevocationsOn() {
        first.users.remove("ann");
        pass();
        Master early = restore("ann", "bob");
        early.users.remove("bob");
        pass();

        assertThat(restore("ann", "bob", "cleo").users).containsExactly("cleo");
    }

    @Test
    void aReplacedMasterDoesNotOverwriteTheNotes() {
        restore("ann", "bob", "cleo").users.remove("ann");
        pass();
        first.users.remove("bob");
        pass();

        assertThat(restore("ann", "bob", "cleo").users).containsExactly("bob", "cleo");
    }

    @Test
    void aLocationThatIsDownIsReportedAndReadLater() {
        first.users.remove("ann");
        pass();
        reachable = false;
        Master restored = restore("ann", "bob");
        assertThat(restored.revocations.repeated().join())
                .singleElement()
                .asString()
                .contains("works again", "the bucket is down");

        reachable = true;
        pass();

        assertThat(restored.users).containsExactly("bob");
    }

    @Test
    void aSingleMasterWithoutAScheduleFindsTheNotesInItsHomeUpToItsStop(@TempDir Path folder) {
        home = Optional.of(folder);
        MemoryDisk disk = new MemoryDisk();
        Master single = new Master("prod", disk, false, "ann", "bob");
        backup = disk.copy();
        single.users.remove("ann");
        single.revocations.close();

        assertThat(restore("ann", "bob").revocations.repeated()).isCompletedWithValue(List.of("Revoked again: ann."));
        home = Optional.of(folder.resolve("another"));
        assertThat(restore("ann", "bob").revocations.repeated().join())
                .singleElement()
                .asString()
                .contains("works again", "no schedule");
    }

    @Test
    void aTrialCopyReadsTheNotesAndWritesNone() {
        first.users.remove("ann");
        pass();
        Master trial = new Master("trial", backup.copy(), true, "ann", "bob");
        assertThat(trial.users).containsExactly("bob");
        trial.users.clear();
        pass();
        assertThat(new Master("trial", backup.copy(), false, "ann").users)
                .as("given again in the copy")
                .containsExactly("ann");

        assertThat(restore("ann", "bob").users).containsExactly("bob");
    }
}
