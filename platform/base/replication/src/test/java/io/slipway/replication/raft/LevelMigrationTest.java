package io.slipway.replication.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.replication.FormatLevel;
import io.slipway.replication.LogException;
import io.slipway.replication.testing.ListComponent;
import io.slipway.runtime.files.WholeFile;
import io.slipway.runtime.loop.ThreadEventLoop;
import io.slipway.runtime.time.Clock;
import io.slipway.runtime.version.Build;
import io.slipway.testing.SlowTest;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.thirdparty.io.grpc.Server;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real logs of level 1 with one line, whose members start again with a version that needs a higher level. */
@SlowTest
class LevelMigrationTest {
    private static final String BACKUP = "format-level-1.backup";
    private static final List<String> OLD = List.of("old");

    @TempDir
    private Path temp;

    private RaftCluster cluster;
    private final List<Server> servers = new ArrayList<>();

    @AfterEach
    void close() {
        servers.forEach(Server::shutdownNow);
        cluster.close();
    }

    private void writeAlone() {
        cluster = new RaftCluster(temp, 1);
        startAlone();
        cluster.append(cluster.awaitLeader(), "old");
        cluster.kill("1");
        cluster.keepLevels();
    }

    private void startAlone() {
        cluster.start(RaftLogConfig.single(cluster.folder("1")));
    }

    private void writeWithThree() {
        cluster = new RaftCluster(temp, 3);
        cluster.startAll();
        cluster.append(cluster.awaitLeader(), "old");
        List.of("1", "2", "3").forEach(id -> cluster.awaitLines(id, OLD));
        List.of("1", "2", "3").forEach(cluster::kill);
        cluster.keepLevels();
    }

    /** Answers in the place of a member, but does not vote. */
    private void pretend(RaftLogConfig.Member member, Supplier<String> version) throws IOException {
        Supplier<MemberIdentity> identity = () -> new MemberIdentity(
                "test",
                member.id(),
                "folder",
                MemberIdentity.Stage.BEGUN,
                "",
                Map.of(),
                FormatLevel.LATEST,
                Build.parse(version.get()),
                "",
                StoredKeys.Report.NONE);
        servers.add(new IdentityService(identity, identity)
                .customize(
                        NettyServerBuilder.forAddress(new InetSocketAddress(member.host(), member.port())),
                        EnumSet.of(GrpcServices.Type.SERVER))
                .build()
                .start());
    }

    private Path format(String id) {
        return cluster.folder(id).resolve("format");
    }

    /** Returns the leader. */
    private String assertRaised() {
        String leader = cluster.awaitLeader();
        assertThat(cluster.get(leader).log().formatLevel()).isEqualTo(FormatLevel.OLDEST);
        assertThat(format(leader)).hasContent("slipway-log " + FormatLevel.OLDEST);
        assertThat(cluster.component(leader).lines()).isEqualTo(OLD);
        return leader;
    }

    private void assertBackup(String id) {
        Snapshot saved =
                Backup.read(cluster.backups(id).resolve(BACKUP), LogCipher.NONE).snapshot();
        assertThat(StoredLevel.of(saved)).isEqualTo(FormatLevel.FIRST);
        assertThat(saved.of("a").records()).containsExactly("old".getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void raisesTheLogAfterABackupThatOnlyItsOwnerReads() throws IOException {
        writeAlone();
        startAlone();
        assertBackup(assertRaised());
        assertThat(Files.getPosixFilePermissions(cluster.backups("1").resolve(BACKUP)))
                .allMatch(right -> right.name().startsWith("OWNER"));
    }

    @Test
    void beginsAgainAfterAKillWhileOrAfterItWroteTheBackup() throws IOException {
        writeAlone();
        Files.createDirectories(cluster.backups("1"));
        Files.writeString(cluster.backups("1").resolve(BACKUP), "of an attempt before later writes");
        Files.writeString(cluster.backups("1").resolve(BACKUP + WholeFile.UNFINISHED), "SLWP");
        startAlone();
        assertBackup(assertRaised());
        assertThat(cluster.backups("1").toFile().list()).containsExactly(BACKUP);
    }

    @Test
    void keepsTheBackupAfterAKillBetweenTheEntryAndTheMarkOfTheFolder() throws IOException {
        writeAlone();
        startAlone();
        assertRaised();
        cluster.kill("1");
        Files.writeString(format("1"), "slipway-log 1");
        startAlone();
        assertBackup(assertRaised());
    }

    @Test
    void doesNotNeedAnEventLoopThatWaitsForTheStart() {
        writeAlone();
        CompletableFuture<Boolean> started = new CompletableFuture<>();
        try (ThreadEventLoop loop = new ThreadEventLoop("busy", Clock.system(), ThreadEventLoop.DEFAULT_MAILBOX);
                RaftLog log = new RaftLog(RaftLogConfig.single(cluster.folder("1")))) {
            log.keepFormatLevel(loop, FormatLevel.OLDEST, cluster.backups("1"));
            var unused = new ListComponent("a", loop, log);
            CompletableFuture<Boolean> busy = new CompletableFuture<>();
            loop.execute(() -> {
                busy.complete(true);
                started.join();
            });
            busy.join();
            try {
                log.start();
            } finally {
                started.complete(true);
            }
            assertThat(log.formatLevel()).isEqualTo(FormatLevel.OLDEST);
        }
    }

    @Test
    void doesNotLeadWithoutTheBackup() throws IOException {
        writeAlone();
        Files.writeString(cluster.backups("1"), "a file in the place of the folder");
        assertThatThrownBy(this::startAlone)
                .isInstanceOf(LogException.class)
                .hasMessageContainingAll("has format level 1", BACKUP, "cannot be written", "Nothing was changed");
        assertThat(cluster.component("1").heard("leading")).isFalse();
        assertThat(format("1")).hasContent("slipway-log 1");
        cluster.stop("1");

        Files.delete(cluster.backups("1"));
        startAlone();
        assertBackup(assertRaised());
    }

    @Test
    void doesNotWaitForAMemberThatIsDown() {
        writeWithThree();
        List.of("1", "2").forEach(cluster::start);
        assertBackup(assertRaised());

        cluster.start("3");
        cluster.await(() -> cluster.get("3").log().formatLevel() == FormatLevel.OLDEST);
        cluster.awaitLines("3", OLD);
        assertThat(cluster.backups("3")).doesNotExist();
    }

    @Test
    void theNextLeaderCompletesItIfTheEntryWasNotCommitted() throws IOException {
        writeWithThree();
        CompletableFuture<Boolean> started = new CompletableFuture<>();
        List<String> leaders = new CopyOnWriteArrayList<>();
        pretend(cluster.member("3"), () -> {
            if (started.join() && leaders.isEmpty()) {
                electedOf("1", "2").forEach(leader -> {
                    leaders.add(leader);
                    cluster.cutOff(leader);
                });
            }
            return Build.VERSION;
        });
        List.of("1", "2").forEach(cluster::start);
        started.complete(true);
        cluster.await(() -> !leaders.isEmpty());
        String first = leaders.get(0);
        cluster.await(() -> Files.exists(cluster.backups(first).resolve(BACKUP))
                && electedOf(first).isEmpty());
        assertThat(cluster.component(first).events())
                .noneMatch(event -> event.matches(".*(leading|following|failed).*"));
        assertThat(format(first)).hasContent("slipway-log 1");

        cluster.heal();
        cluster.append(assertRaised(), "new");
        List.of("1", "2").forEach(id -> cluster.awaitLines(id, List.of("old", "new")));
    }

    private List<String> electedOf(String... ids) {
        return List.of(ids).stream()
                .filter(id -> cluster.get(id).log().leader().filter(id::equals).isPresent())
                .toList();
    }

    @Test
    void aMemberDoesNotStartAmongOnesThatAreTooOld() throws IOException {
        writeWithThree();
        pretend(cluster.member("3"), () -> "0.3.0+9603ca02");
        cluster.start("1");
        cluster.await(() -> hasRefused("1"));
    }

    @Test
    void isNotRaisedUnderAMemberThatIsTooOldAndCameBackLater() throws IOException {
        writeWithThree();
        CompletableFuture<Boolean> started = new CompletableFuture<>();
        pretend(cluster.member("3"), () -> started.join() && electedOf("1", "2").isEmpty() ? Build.VERSION : "0.3.0");
        List.of("1", "2").forEach(cluster::start);
        started.complete(true);
        cluster.await(() -> hasRefused("1") || hasRefused("2"));
        for (String id : List.of("1", "2")) {
            assertThat(cluster.component(id).heard("leading")).isFalse();
            assertThat(format(id)).hasContent("slipway-log 1");
        }
    }

    private boolean hasRefused(String id) {
        return cluster.component(id).events().stream()
                .anyMatch(event ->
                        event.matches(".*master '3' at \\S+ runs Slipway 0.3.0, .*: upgrade it to 0.4.0 first.*"));
    }

    @Test
    void aMemberThatIsTooOldIsNotAdded() throws IOException {
        cluster = new RaftCluster(temp, 1);
        cluster.keepLevels();
        cluster.startAll();
        RaftLog leader = cluster.get(cluster.awaitLeader()).log();
        RaftLogConfig.Member old = RaftCluster.newMember("2");
        pretend(old, () -> "0.3.0");
        assertThatThrownBy(leader.addMember(old)::join)
                .hasMessageContainingAll("master '2' at", "runs Slipway 0.3.0", "upgrade it to 0.4.0 first");
        assertThat(leader.members()).hasSize(1);
    }
}
