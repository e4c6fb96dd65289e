package io.slipway.backups;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.backups.file.BackupException;
import io.slipway.backups.file.BackupFile;
import io.slipway.backups.file.BackupKey;
import io.slipway.backups.file.InstallerFiles;
import io.slipway.backups.file.OpenedBackup;
import io.slipway.backups.store.BackupStore;
import io.slipway.backups.store.StoredBackup;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.replication.memory.MemoryDisk;
import io.slipway.replication.memory.MemoryLog;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.health.Problem;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.testing.SimulatedTime;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScheduledBackupsTest {
    private static final Duration HOUR = Duration.ofHours(1);

    private final SimulatedTime time = new SimulatedTime();
    private final MemoryDisk disk = new MemoryDisk();
    private final BackupKey key = BackupKey.generate();
    private final Map<String, byte[]> files = new TreeMap<>();
    private final Ids ids = new Ids(new Random(1));
    private String fault = "";
    private Metrics metrics;
    private MemoryLog log;
    private ScheduledBackups backups;

    private final BackupStore store = new BackupStore() {
        @Override
        public Map<String, Long> list() {
            return files.keySet().stream().collect(Collectors.toMap(name -> name, name -> 1L));
        }

        @Override
        public void put(String name, byte[] content) {
            failIf("full");
            files.put(name, fault.equals("truncates") ? Arrays.copyOf(content, 99) : content);
        }

        @Override
        public byte[] get(String name) {
            return Objects.requireNonNull(files.get(name));
        }

        @Override
        public void delete(String name) {
            failIf("locked");
            files.remove(name);
        }

        private void failIf(String reason) {
            if (fault.equals(reason)) {
                throw new BackupException("it is " + reason);
            }
        }
    };

    @BeforeEach
    void schedule() {
        time.advance(Duration.ofMinutes(1));
        start("prod");
        assertThat(change("{'to':'/b','keep':2,'keepDays':0,'key':'"
                                + key.sealing().hex() + "'}")
                        .status())
                .isEqualTo(200);
    }

    private void start(String name) {
        metrics = new Metrics();
        log = MemoryLog.single(disk);
        backups = new ScheduledBackups(
                new ComponentContext(time.newLoop("backups"), ids, metrics),
                log,
                new ScheduledBackups.Cluster(
                        name,
                        "m1",
                        () -> fault.equals("hangs")
                                ? new CompletableFuture<>()
                                : CompletableFuture.completedFuture(PlainBackups.of(name, 10)),
                        () -> {}),
                location -> store,
                Runnable::run);
        log.start();
        time.settle();
    }

    private void failOver(String name, Duration outage) {
        log.takeSnapshots();
        time.settle();
        log.loseLeadership(0);
        time.advance(outage);
        log.crash();
        start(name);
    }

    private HttpResponse.Full send(String method, String path, String body) {
        var response = new BackupsApi(backups)
                .handle(HttpRequest.json(method, "/system/v1/backups" + path, body.replace('\'', '"')))
                .toCompletableFuture();
        time.settle();
        assertThat(response).isDone();
        return (HttpResponse.Full) response.join();
    }

    private HttpResponse.Full change(String body) {
        return send("PATCH", "/schedule", body);
    }

    private List<String> problems() {
        return backups.health().problems().stream().map(Problem::kind).toList();
    }

    private OpenedBackup runAndOpen(BackupKey with) {
        time.advance(Duration.ofSeconds(1));
        send("POST", "", "");
        return BackupFile.open(
                send("GET", "/files/" + store.backups().get(0).name(), "").body(), "b", Optional.of(with));
    }

    @Test
    void runsAtEachTimeUntilItIsSwitchedOff() {
        time.advance(HOUR.multipliedBy(5));
        assertThat(files).hasSize(2);
        assertThat(problems()).isEmpty();
        assertThat(metrics.scrape())
                .contains("\nbackup_overdue_seconds 0", "\nbackup_last_success_timestamp_seconds 1");

        send("DELETE", "/schedule", "");
        time.advance(HOUR.multipliedBy(2));
        assertThat(metrics.counted("backup.runs", "result", "succeeded")).isEqualTo(5);
        assertThat(files).hasSize(2);
        assertThat(metrics.scrape()).doesNotContain("\nbackup_overdue_seconds");
    }

    @Test
    void aNewLeaderMakesUpForMissedTimesOnce() {
        failOver("prod", HOUR.multipliedBy(5));
        time.advance(Duration.ofMinutes(1));
        failOver("prod", Duration.ZERO);
        time.advance(Duration.ofMinutes(1));
        assertThat(files).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"full, it is full", "truncates, returned other bytes", "hangs, did not respond"})
    void failuresAreProblemsAndDeleteNothing(String kind, String cause) {
        time.advance(HOUR.multipliedBy(2));
        Set<String> good = Set.copyOf(files.keySet());
        fault = kind;
        time.advance(HOUR.plusMinutes(21));
        assertThat(problems()).containsExactly("backup-failed");
        Problem first = backups.health().problems().get(0);
        assertThat(first.cause()).contains(cause, "m1");

        time.advance(HOUR);
        failOver("prod", Duration.ZERO);
        assertThat(problems()).containsExactly("backup-failed", "backup-old");
        assertThat(backups.health().problems()).contains(first);
        assertThat(files.keySet()).isEqualTo(good);

        fault = "";
        time.advance(Duration.ofMinutes(11));
        assertThat(problems()).isEmpty();
    }

    @Test
    void aStoreThatRefusesDeletionGetsNoExtraBackups() {
        fault = "locked";
        time.advance(HOUR.multipliedBy(5));
        assertThat(files).hasSize(5);
        assertThat(problems()).containsExactly("backup-failed");
    }

    @Test
    void aRestoredCopyLeavesTheOriginalsBackupsAlone() {
        time.advance(HOUR.multipliedBy(2));
        Set<String> original = Set.copyOf(files.keySet());
        failOver("trial", Duration.ZERO);
        time.advance(HOUR);
        assertThat(problems()).containsExactly("backup-paused");
        assertThat(send("POST", "", "").status()).isEqualTo(422);

        change("{}");
        time.advance(HOUR.multipliedBy(4));
        assertThat(files.keySet()).hasSize(4).containsAll(original);
    }

    @Test
    void aNewKeyNeedsTheInstallersFilesAgain() {
        byte[] encrypted = new InstallerFiles(Map.of("cluster.yaml", new byte[1])).seal(key.sealing());
        String sent = "{'key':'" + key.sealing().id() + "','files':'"
                + Base64.getEncoder().encodeToString(encrypted) + "'}";
        send("PUT", "/installer", "{'key':'','files':''}");
        assertThat(problems()).containsExactly("backup-incomplete");
        send("PUT", "/installer", sent);
        send("PUT", "/installer", "{'key':'','files':''}");
        assertThat(problems()).isEmpty();
        assertThat(runAndOpen(key).installer()).isPresent();

        BackupKey next = BackupKey.generate();
        change("{'key':'" + next.sealing().hex() + "'}");
        assertThat(runAndOpen(next).installer()).isEmpty();
        assertThat(problems()).containsExactly("backup-incomplete");
        assertThat(send("PUT", "/installer", sent).status()).isEqualTo(422);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {'keep':0} | --keep is 0
            {'keep':'many'} | keep
            {'cron':'0 0 30 2 *'} | 30
            {'cron':'0 0 2 * * *'} | has two readings
            {'zone':'Mars'} | Mars
            {'key':'secret'} | public half
            {'to':'backups'} | absolute path
            {'to':'s3://bucket'} | --s3-endpoint
            {'to':'s3://bucket','s3Endpoint':'http://127.0.0.1','s3Credentials':'id'} | --s3-credentials-file
            {'s3Region':'eu'} | is a folder
            {'to':'/other'} | it is full
            """)
    void aMistakeLeavesTheScheduleAsItWas(String body, String message) {
        String before = send("GET", "", "").text();
        fault = "full";
        assertThat(change(body).text()).contains("message", message);
        assertThat(send("GET", "", "").text()).isEqualTo(before);
    }

    @Test
    void showsNeitherSecretsNorOtherFiles() {
        change("{'to':'s3://bucket','s3Endpoint':'http://127.0.0.1','s3Credentials':'id:hidden'}");
        assertThat(change("{'keep':3}").text())
                .contains("s3://bucket")
                .doesNotContain("hidden", key.sealing().hex());
        files.put("other", new byte[1]);
        assertThat(send("GET", "/files/other", "").status()).isEqualTo(404);
    }

    @Test
    void onlyAGoodBackupEndsBackupOld() {
        fault = "truncates";
        time.advance(HOUR.multipliedBy(2));
        Problem old = backups.health().problems().get(1);
        for (String body : List.of("{'keep':3}", "{'cron':'0 0 1 6 *'}")) {
            assertThat(change(body).status()).isEqualTo(200);
            failOver("prod", Duration.ZERO);
            assertThat(backups.health().problems()).contains(old);
        }
        fault = "";
        time.advance(Duration.ofMinutes(11));
        assertThat(problems()).isEmpty();
    }

    @Test
    void backupsThatAreNewerThanARestoredStateStay() {
        time.advance(HOUR);
        StoredBackup known = store.backups().get(0);
        String newer = StoredBackup.of(known.time().plus(HOUR), known.series(), known.key(), 1)
                .name();
        files.put(newer, new byte[1]);
        for (int leader = 0; leader < 2; leader++) {
            failOver("prod", HOUR.multipliedBy(2));
            time.advance(HOUR.multipliedBy(3));
            assertThat(files).hasSize(3).containsKey(newer).doesNotContainKey(known.name());
        }
    }

    @Test
    void aDamagedFileIsNoBackupAndDoesNotDisplaceAnIntactOne() {
        time.advance(HOUR.multipliedBy(2));
        assertThat(backups.health().problems()).isEmpty();
        assertThat(send("GET", "", "").text())
                .contains("\"readBack\":\"7d\"")
                .containsPattern("\"readBack\":\\{[^}]*\"time\"");
        String newest = store.backups().get(0).name();
        String older = store.backups().get(1).name();
        Objects.requireNonNull(files.get(newest))[60] ^= 1;
        assertThat(change("{'readBack':'0s'}").status()).isEqualTo(422);
        change("{'readBack':'30s','cron':'0 0 29 2 *'}");
        time.advance(Duration.ofMinutes(2));
        failOver("prod", Duration.ZERO);
        assertThat(problems()).containsExactly("backup-damaged");
        assertThat(send("GET", "", "").text()).contains("\"last\":{\"name\":\"" + older);

        send("POST", "", "");
        time.advance(Duration.ofMinutes(2));
        assertThat(problems()).isEmpty();
        assertThat(files).containsKeys(older, newest);
        assertThat(store.backups()).hasSize(2).noneMatch(one -> one.name().equals(newest));

        change("{'readBack':'never'}");
        files.clear();
        time.advance(HOUR);
        assertThat(problems()).isEmpty();
        assertThat(send("POST", "/read-back", "").status()).isEqualTo(202);
        assertThat(problems()).containsExactly("backup-damaged");
    }
}
