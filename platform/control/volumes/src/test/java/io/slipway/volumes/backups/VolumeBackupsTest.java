package io.slipway.volumes.backups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.client.Backups;
import io.slipway.client.Node;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.PathId;
import io.slipway.mesosapi.agent.BackupCalls;
import io.slipway.replication.memory.MemoryDisk;
import io.slipway.replication.memory.MemoryLog;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.health.Problem;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.testing.SimulatedTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class VolumeBackupsTest implements DataNodes {
    private static final Node NODE = new Node("a1", "host");

    private final SimulatedTime time = new SimulatedTime();
    private final MemoryDisk disk = new MemoryDisk();
    private final List<DataVolume> volumes = new ArrayList<>();
    private final List<BackupCalls.Take> orders = new ArrayList<>();
    private final List<CompletableFuture<BackupCalls.Taken>> results = new ArrayList<>();
    private final BackupCalls.Snapshot snapshot = new BackupCalls.Snapshot(7, Instant.EPOCH, 1);
    private String series = "first";
    private long runs;
    private boolean paused;
    private Optional<Duration> period = Optional.empty();
    private long requested;
    private final List<BackupCalls.ReadBack> readBacks = new ArrayList<>();
    private CompletableFuture<BackupCalls.Finding> finding = new CompletableFuture<>();
    private List<BackupCalls.Snapshot> secondGeneration = List.of();
    private MemoryLog log;
    private VolumeBackups backups;

    @Override
    public CompletableFuture<List<DataVolume>> volumes() {
        return CompletableFuture.completedFuture(List.copyOf(volumes));
    }

    @Override
    public CompletableFuture<List<Node>> nodes() {
        return CompletableFuture.completedFuture(List.of(NODE));
    }

    @Override
    public CompletableFuture<?> check(Node node, BackupCalls.Location location) {
        return series.equals("lacking")
                ? CompletableFuture.failedFuture(new ApiError(409, "node host: no restic"))
                : CompletableFuture.completedFuture(true);
    }

    @Override
    public CompletableFuture<BackupCalls.Taken> take(Node node, BackupCalls.Take order) {
        orders.add(order);
        results.add(new CompletableFuture<>());
        return results.get(results.size() - 1);
    }

    @Override
    public CompletableFuture<BackupCalls.Snapshots> snapshots(BackupCalls.Repository repository) {
        if (repository.path().contains(".")) {
            return CompletableFuture.completedFuture(
                    new BackupCalls.Snapshots(repository.path().endsWith(".1") ? secondGeneration : List.of()));
        }
        return CompletableFuture.completedFuture(
                new BackupCalls.Snapshots(repository.path().contains("/first/") ? List.of(snapshot) : List.of()));
    }

    @BeforeEach
    void start() {
        startOn(disk);
        assertThat(done(backups.set(true))).isEmpty();
    }

    private void startOn(MemoryDisk disk) {
        log = MemoryLog.single(disk);
        backups = new VolumeBackups(new ComponentContext(time.newLoop("backups"), Ids.secure(), new Metrics()), log);
        backups.workWith(this);
        backups.follow(() -> Optional.of(new ClusterBackups(
                new BackupCalls.Location("/b", "", "", "", "", series),
                new BackupCalls.Keep(1, 0),
                runs,
                true,
                paused,
                Optional.empty(),
                new ClusterBackups.ReadBacks(period, requested, Optional.empty()))));
        log.start();
        time.settle();
    }

    private <T> T done(CompletableFuture<T> result) {
        time.settle();
        assertThat(result).isDone();
        return result.join();
    }

    private void add(String app, int index, DataVolume.Kind kind, List<Map<String, String>> users) {
        volumes.add(new DataVolume(
                app + index,
                "f",
                app + index,
                new DataVolume.Title(app, app, index, "data"),
                kind,
                NODE,
                users,
                false));
    }

    private void add(String app, int index) {
        add(app, index, DataVolume.Kind.PRESENT, List.of(Map.of()));
    }

    private void round() {
        runs++;
        time.advance(Duration.ofSeconds(1));
    }

    private void succeed(int order) {
        results.get(order).complete(new BackupCalls.Taken(snapshot, Duration.ZERO, ""));
        time.settle();
    }

    private Backups.Data listing() {
        return done(backups.list(any -> true));
    }

    @Test
    void aScheduleCoversVolumesUnlessThatWasSwitchedOff() {
        startOn(new MemoryDisk());
        time.advance(Duration.ofSeconds(1));
        assertThat(listing().volumesOn()).isTrue();

        startOn(new MemoryDisk());
        done(backups.set(false));
        time.advance(Duration.ofSeconds(1));
        assertThat(listing().volumesOn()).isFalse();
    }

    @Test
    void onlyItsOwnerExcludesData() {
        add("/a", 0, DataVolume.Kind.HOST_PATH, List.of(Map.of()));
        add("/b", 0, DataVolume.Kind.PRESENT, List.of(Map.of("SLIPWAY_BACKUP_SINGLE", "true")));
        add("/c", 0, DataVolume.Kind.HOST_PATH, List.of(Map.of("SLIPWAY_BACKUP_OFF", "true")));

        assertThat(listing().volumes())
                .allMatch(Backups.DataVolume::skipped)
                .map(row -> row.excluded().orElseThrow())
                .containsExactly(false, false, true);
    }

    @Test
    void replicasTakeTurnsAndANewLeaderEndsTheRound() {
        add("/bank/db", 0);
        add("/bank/db", 1);
        add("/shop/db", 0);
        add("/cache", 0, DataVolume.Kind.PRESENT, List.of(Map.of("SLIPWAY_BACKUP_OFF", "true")));
        add("/host", 0, DataVolume.Kind.HOST_PATH, List.of(Map.of()));
        round();
        assertThat(orders).map(BackupCalls.Take::id).containsExactly("/bank/db0", "/shop/db0");
        succeed(0);
        succeed(1);
        assertThat(orders)
                .map(order -> order.repository().password())
                .hasSize(3)
                .doesNotHaveDuplicates();
        assertThat(listing().completedRun()).isZero();

        log.takeSnapshots();
        time.settle();
        log.loseLeadership(0);
        time.settle();
        assertThat(results.get(2)).isCancelled();
        log.crash();
        start();
        time.advance(Duration.ofSeconds(1));
        assertThat(orders).hasSize(4).last().isEqualTo(orders.get(2));
        succeed(3);
        assertThat(listing().completedRun()).isEqualTo(1);
        assertThat(listing().volumes())
                .map(row -> row.last().isPresent())
                .containsExactly(true, true, false, false, true);
    }

    @Test
    void anOrphanIsBackedUpUnlessItsDefinitionHadSwitchedThatOff() {
        add("/kafka", 0, DataVolume.Kind.PRESENT, List.of(Map.of("SLIPWAY_BACKUP_OFF", "true")));
        round();
        volumes.clear();
        add("/kafka", 0, DataVolume.Kind.PRESENT, List.of());
        add("/shop/db", 0, DataVolume.Kind.PRESENT, List.of());
        log.crash();
        start();
        round();
        assertThat(orders).map(BackupCalls.Take::id).containsExactly("/shop/db0");
        succeed(0);
        assertThat(listing().completedRun()).isEqualTo(2);
        assertThat(listing().volumes()).map(Backups.DataVolume::skipped).containsExactly(true, false);

        volumes.clear();
        add("/kafka", 0);
        round();
        assertThat(orders).map(BackupCalls.Take::id).endsWith("/kafka0");
    }

    @Test
    void aFailureIsAProblemUntilARetrySucceeds() {
        add("/shop/db", 0);
        round();
        results.get(0).completeExceptionally(new ApiError(422, "it is full"));
        time.advance(Duration.ofMinutes(1));
        assertThat(listing().completedRun()).isEqualTo(1);
        assertThat(orders).hasSize(1);
        time.advance(Duration.ofHours(2));
        assertThat(backups.problems())
                .allMatch(one -> one.path().equals("/shop/db"))
                .map(Problem::kind)
                .containsExactly("volume-backup-failed", "volume-backup-old");
        succeed(1);
        assertThat(backups.problems()).isEmpty();

        volumes.clear();
        series = "lacking";
        round();
        assertThat(listing().volumes()).map(Backups.DataVolume::state).containsExactly("removed");
        assertThat(backups.problems()).map(Problem::kind).containsExactly("volume-backup-impossible");
    }

    @Test
    void aCopyOfTheClusterReadsTheBackupsOfTheOriginalAndNeverWritesThere() {
        add("/shop/db", 0);
        paused = true;
        round();
        assertThat(orders).isEmpty();
        assertThat(done(backups.find("/shop/db", "/shop/db0")).snapshots()).containsExactly(snapshot);
        assertThat(backups.lastBackup("/shop/db0")).contains(snapshot.time());
        assertThatThrownBy(() -> done(backups.find("/bank/db", "/shop/db0")))
                .hasMessageContaining("/bank/db has no volume");

        paused = false;
        series = "second";
        round();
        assertThat(orders.get(0).repository().path()).startsWith("volumes/second/");
        assertThat(orders.get(0).earlier())
                .singleElement()
                .matches(one -> one.path().startsWith("volumes/first/"));
        assertThat(done(backups.find("/shop/db", "/shop/db0")).repository().path())
                .startsWith("volumes/first/");
    }

    @Test
    void oneUserOfASharedVolumeCannotLeaveOutTheFilesOfAnother() {
        add(
                "/shop",
                -1,
                DataVolume.Kind.PRESENT,
                List.of(
                        Map.of(
                                "SLIPWAY_BACKUP_ONLY",
                                "a",
                                "SLIPWAY_BACKUP_EXCLUDE",
                                "b, c",
                                "SLIPWAY_BACKUP_OFF",
                                "true"),
                        Map.of("SLIPWAY_BACKUP_EXCLUDE", "c")));
        round();
        assertThat(orders.get(0).rules().only()).isEmpty();
        assertThat(orders.get(0).rules().exclude()).containsExactly("c");
    }

    @Test
    void theBackupsOfARemovedTeamBelongToTheRoot() {
        add("/shop/db", 0);
        round();
        succeed(0);
        volumes.clear();
        assertThat(done(backups.disown(PathId.absolute("/shop")))).containsExactly("/shop/db0");
        assertThat(done(backups.list(app -> app.startsWith("/shop"))).volumes()).isEmpty();
        assertThat(backups.find("/shop/db", "/shop/db0")).isCompletedExceptionally();
        assertThat(done(backups.find("/", "/shop/db0")).snapshots()).containsExactly(snapshot);
    }

    @Test
    void volumesOfOneAppSayThatTheyAreSavedAtDifferentMoments() {
        add("/alone", 0);
        Map.of("/dumps", Map.of("SLIPWAY_BACKUP_ONLY", "all.sql"), "/two", Map.<String, String>of())
                .forEach((app, labels) -> volumes.add(new DataVolume(
                        app,
                        "f",
                        app,
                        new DataVolume.Title(app, app, 0, "data"),
                        DataVolume.Kind.PRESENT,
                        NODE,
                        List.of(labels),
                        true)));

        assertThat(listing().volumes())
                .hasSize(3)
                .filteredOn(row -> row.note().contains("another moment"))
                .map(Backups.DataVolume::app)
                .containsExactly("/two");
    }

    @Override
    public CompletableFuture<BackupCalls.Finding> readBack(Node node, BackupCalls.ReadBack order) {
        readBacks.add(order);
        finding = new CompletableFuture<>();
        return finding;
    }

    private void finds(String damage) {
        time.advance(Duration.ofSeconds(1));
        assertThat(finding.complete(new BackupCalls.Finding(damage)))
                .as("a read-back runs")
                .isTrue();
        time.settle();
    }

    @Test
    void aBackupIsReadBackAtFirstThenPeriodicallyAndOnRequest() {
        period = Optional.of(Duration.ofHours(3));
        add("/shop/db", 0);
        round();
        succeed(0);
        finds("");
        assertThat(listing().volumes().get(0).readBack()).isPresent();
        round();
        assertThat(orders.get(1).keep().readBack())
                .as("the retention spares it")
                .isEqualTo(7);
        succeed(1);
        time.advance(Duration.ofHours(2));
        assertThat(readBacks).hasSize(1);

        time.advance(Duration.ofHours(1));
        finding.completeExceptionally(new ApiError(422, "no route to host"));
        time.settle();
        assertThat(backups.problems()).map(Problem::kind).containsExactly("volume-backup-unread");
        assertThat(backups.lastBackup("/shop/db0")).isPresent();

        requested++;
        assertThat(listing().volumes().get(0).readingBack()).isTrue();
        finds("");
        assertThat(backups.problems()).isEmpty();

        volumes.clear();
        requested++;
        time.advance(Duration.ofSeconds(1));
        assertThat(listing().volumes().get(0).readingBack())
                .as("nobody waits for a removed volume")
                .isFalse();
        assertThat(readBacks).hasSize(3);
    }

    @Test
    void damageIsAProblemUntilABackupIsInANewRepository() {
        period = Optional.of(Duration.ofDays(7));
        add("/shop/db", 0);
        round();
        succeed(0);
        finds("a pack is wrong");
        log.takeSnapshots();
        time.settle();
        log.crash();
        start();
        assertThat(backups.problems()).map(Problem::kind).containsExactly("volume-backup-damaged");
        assertThat(done(backups.find("/shop/db", "/shop/db0")).damaged()).containsOnlyKeys(7L);
        assertThat(backups.lastBackup("/shop/db0")).isEmpty();
        assertThat(listing().volumes().get(0))
                .matches(row -> row.last().isEmpty() && row.readBack().isEmpty() && row.unread());

        round();
        BackupCalls.Repository damaged = orders.get(0).repository();
        assertThat(orders.get(1).repository().path()).isEqualTo(damaged.path() + ".1");
        assertThat(orders.get(1).earlier()).containsExactly(damaged);
        succeed(1);
        finds("");
        assertThat(readBacks.get(1).repository()).isEqualTo(orders.get(1).repository());
        assertThat(backups.problems()).isEmpty();
    }

    @Test
    void aRestoredClusterFindsTheRepositoryThatReplacedADamagedOne() {
        add("/shop/db", 0);
        secondGeneration = List.of(new BackupCalls.Snapshot(8, Instant.EPOCH, 1));
        VolumeBackups.Stored found = done(backups.find("/shop/db", "/shop/db0"));
        assertThat(found.snapshots()).map(BackupCalls.Snapshot::number).containsExactly(8L, 7L);
        assertThat(found.repositoryOf(8).path()).isEqualTo(found.repositoryOf(7).path() + ".1");
        round();
        assertThat(orders.get(0).repository()).isEqualTo(found.repositoryOf(8));
    }
}
