package io.slipway.agent.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.agent.staging.ForeignFiles;
import io.slipway.mesosapi.agent.BackupCalls;
import io.slipway.mesosapi.agent.VolumeCalls;
import io.slipway.runtime.time.Clock;
import io.slipway.testing.Commands;
import io.slipway.testing.Minio;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.SlowTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Needs({Need.RESTIC, Need.LINUX})
class AgentBackupsTest {
    @TempDir
    Path folder;

    private Path volume;
    private AgentBackups backups;
    private List<String> limitedTo;
    private List<BackupCalls.Repository> earlier = List.of();
    private BackupCalls.Repository repository;

    @BeforeEach
    void start() throws IOException {
        volume = Files.createDirectory(folder.resolve("db#[data]"));
        Files.createFile(Files.createDirectory(folder.resolve("store")).resolve("slipway-0a1b2c3d.backup"));
        repository = new BackupCalls.Repository(location("store"), "volumes/db", "it's secret");
        backups = agent(programs());
    }

    /** Where the agent looks for restic. */
    String programs() {
        return System.getenv("PATH");
    }

    private BackupCalls.Location location(String name) {
        return new BackupCalls.Location(folder.resolve(name).toString(), "", "", "", "", "0a1b2c3d");
    }

    private boolean marks;

    private AgentBackups agent(String path) {
        return new AgentBackups(
                folder.resolve("work"), Map.of("PATH", path), ForeignFiles.NONE, id -> List.of(), Clock.system());
    }

    private static String shell(Path in, String script) {
        return Commands.run("sh", "-ec", "cd \"$0\"; " + script, in.toString()).strip();
    }

    private BackupCalls.Taken take(List<String> only, String... exclude) throws Exception {
        BackupCalls.Rules rules = new BackupCalls.Rules(
                only, List.of(exclude), false, false, Duration.ofSeconds(60), Duration.ofSeconds(60), false);
        return backups.take(
                new BackupCalls.Take("f", "db", repository, rules, new BackupCalls.Keep(2, 0), earlier), volume);
    }

    private Path restore(long number) throws IOException {
        Path target = Files.createTempDirectory(folder, "restored");
        limitedTo = backups.restore(
                new BackupCalls.Restore(
                        new VolumeCalls.Write("f", "db", null, false, false, ""), repository, number, marks),
                target);
        return target;
    }

    @Test
    @SlowTest
    void savesWhatIsSelectedAndRefusesWhatIsTornOrDamaged() throws Exception {
        take(List.of());
        assertThat(restore(1)).isEmptyDirectory();
        assertThat(limitedTo).isEmpty();

        shell(
                volume,
                "chmod 751 .; mkdir -p a/b/cache a/c a/d e; touch .top a/b/cache/x a/c/1 a/d/2 e/3; seq 9999 >a/b/rows; ln -s ../store link");
        assertThat(take(List.of("a/b", "./a/c/", "a/b/rows"), "a/b/cache").paused())
                .isZero();
        assertThat(shell(restore(2), "echo $(stat -c %a .) $(find . ! -type d | sort)"))
                .isEqualTo("751 ./a/b/rows ./a/c/1");
        assertThat(limitedTo).containsExactly("a/b", "a/c");
        assertThatThrownBy(() -> take(List.of("link/volumes"))).hasMessageContaining("has a symbolic link");

        Process stranger = new ProcessBuilder("sh", "-c", "while :; do echo >>e/3; sleep 0.02; done")
                .directory(volume.toFile())
                .start();
        try {
            assertThatThrownBy(() -> take(List.of())).hasMessageContaining("something else writes");
            assertThat(take(List.of(), "e").warning()).isEmpty();
        } finally {
            stranger.destroyForcibly().waitFor();
        }
        assertThat(backups.snapshots(repository).snapshots())
                .map(BackupCalls.Snapshot::number)
                .containsExactly(3L, 2L);
        assertThat(shell(Path.of(repository.url()), "ls snapshots | wc -l")).isEqualTo("2");

        shell(
                Path.of(repository.url()),
                "for pack in data/*/*; do chmod u+w $pack; head -c $(stat -c %s $pack) /dev/zero >$pack; done");
        assertThatThrownBy(() -> restore(3)).hasMessageContaining("restic has ended with 1");
        assertThat(folder.resolve("work/scratch")).isEmptyDirectory();
    }

    @Test
    @SlowTest
    void givesBackSparseFilesWithTheirHolesAndTimes() throws Exception {
        shell(volume, "truncate -s 40M disk; echo end >>disk; touch -d @1000000000 disk");
        take(List.of());

        Path restored = restore(1);

        assertThat(restored.resolve("disk")).hasSameBinaryContentAs(volume.resolve("disk"));
        assertThat(shell(restored, "stat -c %Y disk")).isEqualTo("1000000000");
        assertThat(Long.parseLong(shell(restored, "du -k disk | cut -f 1"))).isLessThan(1024);
    }

    @Test
    @SlowTest
    void marksARestoredVolumeWithoutFollowingALinkAndSavesNoWholeVolumeInPlaceOfANeededDump() throws Exception {
        Path outside = folder.resolve("outside");
        Files.createSymbolicLink(volume.resolve(BackupCalls.Restore.MARK), outside);
        take(List.of());
        marks = true;

        assertThat(restore(1).resolve(BackupCalls.Restore.MARK)).isEmptyFile();
        assertThat(outside).doesNotExist();

        Duration minute = Duration.ofMinutes(1);
        BackupCalls.Rules rules = new BackupCalls.Rules(List.of("copy"), List.of(), true, false, minute, minute, true);
        assertThatThrownBy(() -> backups.take(
                        new BackupCalls.Take("f", "db", repository, rules, new BackupCalls.Keep(2, 0), earlier),
                        volume))
                .hasMessageContaining("its task does not run");
    }

    @Test
    @SlowTest
    void savesAVolumeWithOnlyExcludedFiles() throws Exception {
        Files.createFile(volume.resolve("cache"));
        assertThat(take(List.of(), "cache").snapshot().number()).isEqualTo(1);
    }

    @Test
    @SlowTest
    @Needs(Need.MINIO)
    void aWrongS3KeyIsNoOutage() throws IOException {
        try (Minio minio = new Minio(folder.resolve("minio"))) {
            Function<String, BackupCalls.Repository> with = key -> new BackupCalls.Repository(
                    new BackupCalls.Location("s3://backups", minio.endpoint(), "us-east-1", key, "", ""), "db", "x");
            assertThat(backups.snapshots(with.apply(Minio.CREDENTIALS)).snapshots())
                    .isEmpty();
            for (String key : List.of("former:the:secret", "tester:changed")) {
                assertThatThrownBy(() -> backups.snapshots(with.apply(key)))
                        .hasMessageContainingAll("refuses the S3 key", "backup schedule --s3-credentials-file");
            }
        }
    }

    @Test
    @SlowTest
    void aCopyOfTheClusterContinuesTheNumbers() throws Exception {
        take(List.of());
        earlier = List.of(repository);
        repository = new BackupCalls.Repository(location("store"), "volumes/copy", "another");
        assertThat(take(List.of()).snapshot().number()).isEqualTo(2);
    }

    @Test
    void thePatternsOfASnapshotTellWhatItIsLimitedTo() {
        List<String> only = List.of("all[1].sql", "a/b*/c", "a/d");
        for (List<String> paths : List.of(only, List.<String>of())) {
            List<String> patterns = new Selection(volume, paths, List.of("a/d/tmp", "!x"))
                    .resticOptions().stream()
                            .map(option -> option.substring("--exclude=".length()))
                            .toList();
            assertThat(Selection.onlyOf(patterns)).isEqualTo(paths);
        }
    }

    @Test
    void aFailureIsToldInResticsWords() throws IOException {
        Files.writeString(Files.createDirectories(Path.of(repository.url())).resolve("config"), "x".repeat(200));
        Files.createDirectory(Path.of(repository.url(), "keys"));
        assertThatThrownBy(() -> backups.snapshots(repository))
                .hasMessageMatching("restic has ended with \\d+: Fatal: wrong password or no key found");
    }

    @Test
    void namesWhatANodeLacks() {
        assertThat(backups.check(location("store")).obstacle()).isEmpty();
        assertThat(backups.check(location("")).obstacle()).contains("does not have the backups of the masters");
        assertThat(agent(folder.toString()).check(location("store")).obstacle()).contains("restic is not installed");
    }

    @Test
    void retentionGoesByNumbersAndSparesForeignSnapshots() {
        List<ResticSnapshot> all = List.of(
                new ResticSnapshot("ahead", "2090-01-01T00:00:00Z", List.of("slipway", "good", "number=1"), List.of()),
                new ResticSnapshot(
                        "daily", "2030-01-01T10:00:00+01:00", List.of("slipway", "good", "number=9"), List.of()),
                new ResticSnapshot(
                        "newest", "2030-01-02T00:00:00Z", List.of("slipway", "good", "number=10"), List.of()),
                new ResticSnapshot("torn", "2030-01-02T01:00:00Z", List.of("slipway"), List.of()),
                new ResticSnapshot("foreign", "2020-01-01T00:00:00Z", List.of(), List.of()));
        assertThat(ResticSnapshot.expired(all, Instant.parse("2030-01-02T02:00:00Z"), new BackupCalls.Keep(2, 2)))
                .containsExactly("ahead", "torn");
        assertThat(ResticSnapshot.expired(all, Instant.parse("2030-01-02T02:00:00Z"), new BackupCalls.Keep(1, 0, 9)))
                .containsExactly("ahead", "newest", "torn");
    }

    @Test
    @SlowTest
    void aReadBackFindsChangedAndMissingDataAndWritesNothing() throws Exception {
        shell(volume, "head -c 99999 /dev/urandom >rows");
        take(List.of());
        Path stored = Path.of(repository.url());
        String files = shell(stored, "find . -printf '%p %C@\\n'");
        assertThat(backups.readBack(new BackupCalls.ReadBack(repository, 1)).damage())
                .isEmpty();
        assertThat(shell(stored, "find . -printf '%p %C@\\n'")).isEqualTo(files);
        assertThat(backups.readBack(new BackupCalls.ReadBack(repository, 2)).damage())
                .contains("backup 2 is gone");

        shell(
                stored,
                "pack=$(ls -S data/*/* | head -n 1); chmod u+w $pack; printf wrong | dd of=$pack bs=1 seek=999 conv=notrunc 2>&1");
        assertThat(backups.readBack(new BackupCalls.ReadBack(repository, 1)).damage())
                .containsIgnoringCase("pack");
        shell(stored, "rm -rf ./*");
        assertThat(backups.readBack(new BackupCalls.ReadBack(repository, 1)).damage())
                .contains("backup 1 is gone");
        shell(folder, "rm store/*.backup");
        assertThatThrownBy(() -> backups.readBack(new BackupCalls.ReadBack(repository, 1)))
                .as("a folder that is not mounted is no damage")
                .hasMessageContaining("mount");
    }
}
