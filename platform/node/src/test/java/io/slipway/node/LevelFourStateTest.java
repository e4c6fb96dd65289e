package io.slipway.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.slipway.access.users.Accounts;
import io.slipway.access.users.Trust;
import io.slipway.agent.checkpoint.Checkpoints;
import io.slipway.backups.file.BackupFile;
import io.slipway.backups.file.BackupKey;
import io.slipway.folders.ledger.Folder;
import io.slipway.folders.ledger.FolderId;
import io.slipway.marathonapi.PathId;
import io.slipway.node.settings.LogKeyFile;
import io.slipway.replication.raft.RaftLog;
import io.slipway.replication.raft.RaftLogConfig;
import io.slipway.runtime.files.FileTree;
import io.slipway.runtime.lifecycle.Closers;
import io.slipway.testing.Await;
import io.slipway.testing.SlowTest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What release 0.4.0 wrote. These files are never replaced.
 *
 * <p>{@code state-10.zip} is a home of {@code slipway up} with an encrypted log and its key, and {@code
 * encrypted-4.backup} is of the same cluster. The teams {@code snapshot} and {@code records} were created before and
 * after the snapshot. Each has the powers of level 4, a trust, an app with an identity, a folder of a repository, a
 * preview and an accepted gap. The backups were read back, and the agent is draining.
 *
 * <p>{@code state-11.zip} is the home of a master whose upgrade was not finalized, at level 3. Release 0.3.0 wrote the
 * team {@code three}, and 0.4.0 the team {@code four}. Each has a folder with a secret and an app, and a preview.
 */
@SlowTest
class LevelFourStateTest {
    private static final Instant WRITTEN = Instant.parse("2027-01-05T18:07:20Z");

    @TempDir
    private Path home;

    private final RewrittenState state = new RewrittenState();
    private final FurtherComponents further = new FurtherComponents("/srv/cluster/home", "http://127.0.0.1:33827");

    @Test
    void readsTheEncryptedHomeAndWritesItsStateUnchanged() throws IOException {
        EarlierHome.unpack("state-10.zip", home);
        lead(this::hasEverything);

        for (String component : "scheduler auth secrets teams policies folders backups production master".split(" ")) {
            assertThat(state.compared()).contains(component + " snapshot", component + " record");
        }
    }

    @Test
    void readsTheCheckpointsOfTheAgent() throws IOException {
        EarlierHome.unpack("state-10.zip", home);
        Checkpoints.Found found = new Checkpoints(home.resolve("agents/0")).find();
        assertThat(found.damaged()).isEmpty();
        assertThat(found.tasks()).hasSize(2);
    }

    @Test
    void restoresTheEncryptedBackup() {
        Path file = Path.of("src/test/resources/encrypted-4.backup");
        BackupKey key = BackupKey.read(file.resolveSibling("encrypted-4.key"));
        RaftLog.restore(file, BackupFile.open(file, Optional.of(key)).state(), stored());
        lead(this::hasEverything);
    }

    @Test
    void raisesTheHomeThatWasNotFinalizedAndItsBackupFromBefore() throws IOException {
        EarlierHome.unpack("state-11.zip", home);
        assertThat(home.resolve("log/format")).hasContent("slipway-log 3");
        lead(this::hasBothReleases);

        FileTree.delete(home.resolve("log"));
        RaftLog.restore(home.resolve("backups/format-level-3.backup"), stored());
        lead(this::hasBothReleases);
    }

    private RaftLogConfig stored() {
        return RaftLogConfig.single(home.resolve("log"))
                .withCipher(LogKeyFile.of(Optional.empty(), home).open());
    }

    private void lead(Consumer<EarlierHome> check) {
        try (Closers closers = new Closers();
                EarlierHome today = EarlierHome.lead(
                        stored(),
                        WRITTEN,
                        log -> further.join(EarlierHome.context(closers, WRITTEN), state.watch(log)))) {
            Await.until("the policies to be read", today.policies()::isCurrent);
            check.accept(today);
        }
        assertThat(state.differences())
                .as("see 'Formats on disk' in docs/develop/internals.md")
                .isEmpty();
    }

    private void hasEverything(EarlierHome today) {
        Accounts accounts = today.auth().users().accounts();
        assertThat(accounts.identity().orElseThrow().issuer()).isEqualTo("http://127.0.0.1:33827/acs/identity");
        assertThat(accounts.trusts().values())
                .extracting(
                        Trust::account, Trust::preview, trust -> trust.claims().get("repository"))
                .containsExactlyInAnyOrder(
                        tuple("ci:snapshot:deploy", "/snapshot/pr-{id}", "acme/snapshot"),
                        tuple("ci:records:deploy", "/records/pr-{id}", "acme/records"));
        for (String team : List.of("snapshot", "records")) {
            hasTeam(today, team);
            assertThat(app(today, "/" + team + "/db")).contains("audience=minio");
            assertThat(today.policies().state().toString()).contains(team + "/key");
            assertThat(folder("/" + team, "store").applied().repository()).contains("acme/" + team);
            assertThat(state.of("production").findValuesAsText("reason")).contains("accepted for " + team);
        }
        assertThat(state.of("backups").toString()).contains("/srv/backups", "\"readBack\":\"30d\"");
        assertThat(state.of("master").findValues("finishLimit")).hasSize(1);
    }

    private void hasBothReleases(EarlierHome today) {
        assertThat(home.resolve("log/format")).hasContent("slipway-log 4");
        assertThat(further.folders.paths())
                .as("previews that are apart from their teams")
                .containsExactlyInAnyOrder(PathId.absolute("/three/pr-7"), PathId.absolute("/four/pr-7"));
        for (String team : List.of("three", "four")) {
            hasTeam(today, team);
            assertThat(app(today, "/" + team + "/db")).contains("exec sleep 600");
        }
    }

    private void hasTeam(EarlierHome today, String team) {
        assertThat(today.teams().current().join().teams().get(team).countsDisk())
                .isTrue();
        assertThat(today.secrets().find(team + "/key")).isPresent();
        assertThat(folder("/" + team, "store").entries().values())
                .extracting(entry -> entry.key().id())
                .contains("/" + team + "/db", team + "/key");
        assertThat(folder("/" + team + "/pr-7", "review")
                        .preview()
                        .orElseThrow()
                        .mem())
                .isEqualTo(1024);
        assertThat(app(today, "/" + team + "/pr-7/web")).contains("exec sleep 600");
    }

    private Folder folder(String path, String name) {
        return further.folders.known().get(new FolderId(path, name));
    }

    private static String app(EarlierHome today, String id) {
        return today.scheduler()
                .api()
                .snapshot()
                .root()
                .app(PathId.absolute(id))
                .orElseThrow()
                .toString();
    }
}
