package io.slipway.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.slipway.access.teams.Team;
import io.slipway.access.teams.TeamsView;
import io.slipway.admission.JoinToken;
import io.slipway.admission.Terms;
import io.slipway.agent.checkpoint.Checkpoints;
import io.slipway.backups.file.BackupFile;
import io.slipway.backups.file.BackupKey;
import io.slipway.folders.ledger.Folder;
import io.slipway.folders.ledger.FolderId;
import io.slipway.folders.ledger.Preview;
import io.slipway.http.Headers;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.PathId;
import io.slipway.replication.raft.RaftLog;
import io.slipway.replication.raft.RaftLogConfig;
import io.slipway.runtime.lifecycle.Closers;
import io.slipway.runtime.text.Cidr;
import io.slipway.scheduler.snapshot.Snapshot;
import io.slipway.testing.Await;
import io.slipway.testing.SlowTest;
import io.slipway.topology.network.plan.NetworkSettings;
import io.slipway.topology.network.plan.Peer;
import io.slipway.topology.network.plan.Share;
import io.slipway.topology.network.plan.TeamMode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What release 0.3.0 wrote on a master and an agent with TLS: their homes {@code state-9.zip}, and
 * {@code encrypted-3.backup} of the same cluster. They are never replaced.
 *
 * <p>The agent joined with a reusable token, and teams are closed. The teams {@code snapshot} and {@code records} were
 * created before and after the snapshot. Each has an owner, a pool, the powers of level 3, an applied folder, a
 * preview, a named volume with backups, an app that has ended, and a share. Two more teams were removed.
 */
@SlowTest
class LevelThreeStateTest {
    private static final Instant WRITTEN = Instant.parse("2027-01-03T13:18:02Z");
    private static final String DOOR = "https://10.0.0.1:7070";
    private static final String AGENT = "10.0.0.2";

    @TempDir
    private Path home;

    private final RewrittenState state = new RewrittenState();
    private final FurtherComponents further = new FurtherComponents("prod", DOOR);

    @Test
    void readsTheHomeAndWritesItsStateUnchanged() throws Exception {
        EarlierHome.unpack("state-9.zip", home);
        hasEverything();

        for (String component :
                "scheduler jobs auth secrets teams policies admission folders network volume-backups".split(" ")) {
            assertThat(state.compared()).contains(component + " snapshot", component + " record");
        }
        assertThat(state.compared()).contains("epoch snapshot");
    }

    @Test
    void readsTheCheckpointsOfTheAgent() throws IOException {
        EarlierHome.unpack("state-9.zip", home);
        Checkpoints.Found found = new Checkpoints(home.resolve("agents/0")).find();
        assertThat(found.damaged()).isEmpty();
        assertThat(found.tasks()).hasSize(2);
    }

    @Test
    void restoresTheEncryptedBackup() throws Exception {
        Path file = Path.of("src/test/resources/encrypted-3.backup");
        BackupKey key = BackupKey.read(file.resolveSibling("encrypted-3.key"));
        RaftLog.restore(file, BackupFile.open(file, Optional.of(key)).state(), stored());
        hasEverything();
    }

    private RaftLogConfig stored() {
        return RaftLogConfig.founding(
                home.resolve("log"), "prod", "m1", List.of(new RaftLogConfig.Member("m1", "127.0.0.1", 0)));
    }

    private void hasEverything() throws Exception {
        try (Closers closers = new Closers();
                EarlierHome today = EarlierHome.lead(
                        stored(),
                        WRITTEN,
                        log -> further.join(EarlierHome.context(closers, WRITTEN), state.watch(log)))) {
            Await.until("the policies to be read", today.policies()::isCurrent);
            TeamsView teams = today.teams().current().join();
            assertThat(teams.teams().size()).isEqualTo(2);
            assertThat(teams.removals().get("gone-snapshot"))
                    .isBefore(teams.removals().get("gone-records"));
            for (String team : List.of("snapshot", "records")) {
                hasTeam(today, teams.teams().get(team));
                hasWorkloads(today.scheduler().api().snapshot(), "/" + team + "/");
                hasFolders(team);
            }
            hasMachines(today);
            hasClosedTeams();
            // The backup of the cluster is taken before those of the volumes, so it lacks the last of them.
            assertThat(further.volumeBackups.lastBackup("snapshot#rows#named-3941d36a"))
                    .isPresent();
            assertThat(further.epochs.current().orElseThrow().masters()).containsExactly(DOOR);
        }
        assertThat(state.differences())
                .as("see 'Formats on disk' in docs/develop/internals.md")
                .isEmpty();
    }

    private static void hasTeam(EarlierHome today, Team team) throws Exception {
        String name = team.name();
        assertThat(team.description()).isEqualTo("Team " + name);
        assertThat(team.pool()).contains(new Team.Pool("blue", false));
        assertThat(team.receiverHosts()).containsExactly("*." + name + ".example.com");
        assertThat(team.countsDisk()).isTrue();
        assertThat(today.policies().state().toString())
                .contains("/" + name)
                .containsPattern("(?i)cluster.origin")
                .containsPattern("(?i)protected\\D*100")
                .containsPattern("(?i)build.images");
        assertThat(today.secrets().find(name + "/key")).isPresent();
        assertThat(EarlierHome.read(today.jobs(), "/v1/jobs/" + name + ".build")
                        .at("/run/cmd")
                        .asText())
                .isEqualTo("true");
        String login = "{\"uid\":\"" + name + "-owner\",\"password\":\"fixture-password\"}";
        Headers json = Headers.of("Content-Type", "application/json");
        assertThat(EarlierHome.ask(today.auth().api(), "POST", "/acs/api/v1/auth/login", json, login)
                        .status())
                .isEqualTo(200);
    }

    private static void hasWorkloads(Snapshot apps, String group) {
        Function<String, AppDefinition> app =
                name -> apps.root().app(PathId.absolute(group + name)).orElseThrow();
        assertThat(app.apply("db").toString()).contains("disruptionPercent=OptionalInt[50]", "rows");
        assertThat(app.apply("db").labels()).containsEntry("SLIPWAY_BACKUP_EXCLUDE", "tmp");
        assertThat(apps.tasks(PathId.absolute(group + "db"))).hasSize(1);
        assertThat(app.apply("once").labels()).containsEntry("SLIPWAY_MAY_END", "true");
        assertThat(app.apply("builder").toString()).contains("buildImages=true");
        assertThat(app.apply("pr-7/web").instances()).isZero();
    }

    private void hasFolders(String team) {
        Map<FolderId, Folder> all = further.folders.known().folders();
        assertThat(all).hasSize(4);
        Folder store = all.get(new FolderId("/" + team, "store"));
        assertThat(store.applied().commit()).contains("c0ffee");
        assertThat(store.unfinished()).isFalse();
        assertThat(store.entries().values())
                .extracting(one -> one.key().kind() + " " + one.key().id() + " " + one.file() + " " + one.created())
                .containsExactly(
                        "app /" + team + "/db db.yaml true",
                        "app /" + team + "/once once.yaml true",
                        "job " + team + ".build job.yaml true",
                        "secret " + team + "/key folder.yaml true");
        Folder review = all.get(new FolderId("/" + team + "/pr-7", "review"));
        assertThat(review.preview())
                .contains(new Preview(review.applied().time().plus(Duration.ofDays(90)), 1, 1024, false, false));
        assertThat(review.entries()).hasSize(1);
    }

    private static void hasMachines(EarlierHome today) {
        Terms blue = new Terms(Map.of("pool", "blue"), false, 900_000, Optional.empty());
        Terms zone = new Terms(Map.of("zone", "a"), false, 3_600_000, Optional.empty());
        assertThat(today.admission().list().join())
                .extracting(token -> token.reuse().orElseThrow())
                .containsExactly(
                        new JoinToken.Reuse(Optional.of(5), 1, blue), new JoinToken.Reuse(Optional.empty(), 0, zone));
        assertThat(today.admission().terms(AGENT).join()).contains(blue);
    }

    private void hasClosedTeams() {
        assertThat(further.network.settings())
                .isEqualTo(new NetworkSettings(
                        true,
                        TeamMode.CLOSED,
                        Cidr.parse("10.200.0.0/14"),
                        1500,
                        false,
                        List.of(Cidr.parse("192.0.2.0/24")),
                        Optional.empty()));
        assertThat(further.network.peers())
                .extracting(Peer::host, Peer::subnet)
                .containsExactly(tuple(AGENT, Cidr.parse("10.200.0.0/24")));
        assertThat(further.network.shares())
                .extracting(Share::path, Share::owner, Share::with, Share::guest)
                .containsExactlyInAnyOrder(
                        tuple("/snapshot/db", 16, Share.ALL, 0), tuple("/records/db", 18, "snapshot", 16));
    }
}
