package io.slipway.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.agent.checkpoint.Checkpoints;
import io.slipway.backups.file.BackupFile;
import io.slipway.backups.file.BackupKey;
import io.slipway.http.Headers;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.PathId;
import io.slipway.replication.raft.RaftLog;
import io.slipway.replication.raft.RaftLogConfig;
import io.slipway.scheduler.snapshot.Snapshot;
import io.slipway.testing.Await;
import io.slipway.testing.SlowTest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What release 0.2.0 wrote: the home {@code state-8.zip}, and {@code encrypted-2.backup} of the same cluster. They are
 * never replaced.
 *
 * <p>The teams {@code snapshot} and {@code records} were created before and after the snapshot. Each has a policy, a
 * secret with two versions, a receiver of alerts, a silence, a role by single sign-on, apps with the fields of level 2,
 * a released and autoscaled pod, a release with a job, and a job with a backfill. Two more apps are open problems.
 */
@SlowTest
class LevelTwoStateTest {
    private static final Instant WRITTEN = Instant.parse("2026-12-31T11:44:12Z");

    @TempDir
    private Path home;

    @Test
    void readsTheHomeAndWritesItsStateUnchanged() throws Exception {
        EarlierHome.unpack("state-8.zip", home);
        RewrittenState state = new RewrittenState();
        try (EarlierHome today = EarlierHome.lead(home, WRITTEN, state::watch)) {
            hasEverything(today);
        }

        for (String component :
                "scheduler jobs auth secrets teams policies alerts backups problems audit autoscale".split(" ")) {
            assertThat(state.compared()).contains(component + " snapshot", component + " record");
        }
        assertThat(state.differences())
                .as("see 'Formats on disk' in docs/develop/internals.md")
                .isEmpty();
    }

    @Test
    void readsTheCheckpointsOfTheAgent() throws IOException {
        EarlierHome.unpack("state-8.zip", home);
        Checkpoints.Found found = new Checkpoints(home.resolve("agents/0")).find();
        assertThat(found.damaged()).isEmpty();
        assertThat(found.tasks()).hasSize(14);
    }

    @Test
    void restoresTheEncryptedBackup() throws Exception {
        Path file = Path.of("src/test/resources/encrypted-2.backup");
        BackupKey key = BackupKey.read(file.resolveSibling("encrypted-2.key"));
        RaftLog.restore(
                file, BackupFile.open(file, Optional.of(key)).state(), RaftLogConfig.single(home.resolve("log")));
        try (EarlierHome today = EarlierHome.lead(home, WRITTEN, new RewrittenState()::watch)) {
            hasEverything(today);
        }
    }

    private static void hasEverything(EarlierHome today) throws Exception {
        assertThat(EarlierHome.read(today.backups(), "/system/v1/backups").toString())
                .contains("30 2 1 1 *", "/srv/backups");
        Await.until("the policies to be read", today.policies()::isCurrent);
        Snapshot apps = today.scheduler().api().snapshot();
        assertThat(apps.releases()).hasSize(4);
        for (String team : List.of("snapshot", "records")) {
            hasWorkloads(apps, "/" + team + "/");
            assertThat(today.teams().current().join().teams().get(team))
                    .asString()
                    .contains("Team " + team, "*." + team + ".example.com", "support");
            assertThat(today.policies().state().toString()).contains("/" + team, "/etc/ssl");
            assertThat(today.secrets().find(team + "/password")).contains("second");
            assertThat(EarlierHome.read(today.jobs(), "/v1/jobs/" + team + ".report?embed=history")
                            .at("/history/successCount")
                            .asInt())
                    .isEqualTo(3);
            String login = "{\"uid\":\"" + team + "-dev\",\"password\":\"fixture-password\"}";
            assertThat(EarlierHome.ask(
                                    today.auth().api(),
                                    "POST",
                                    "/acs/api/v1/auth/login",
                                    Headers.of("Content-Type", "application/json"),
                                    login)
                            .status())
                    .isEqualTo(200);
        }
    }

    private static void hasWorkloads(Snapshot apps, String group) {
        Function<String, AppDefinition> app =
                name -> apps.root().app(PathId.absolute(group + name)).orElseThrow();
        assertThat(app.apply("web").files()).hasSize(2);
        assertThat(app.apply("web").toString()).contains("priority=OptionalInt[100]", "weight=20");
        assertThat(app.apply("logs").toString()).contains("everyNode=true");
        assertThat(app.apply("render").toString()).contains("revocable=true");
        assertThat(apps.tasks(PathId.absolute(group + "db")).get(0).localVolumes())
                .hasSize(1);
        assertThat(apps.podInstances(PathId.absolute(group + "pair"))).hasSize(2);
    }
}
