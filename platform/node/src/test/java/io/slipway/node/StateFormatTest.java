package io.slipway.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.agent.checkpoint.Checkpoints;
import io.slipway.http.Headers;
import io.slipway.json.Json;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.DeploymentInfo;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.Task;
import io.slipway.master.view.MasterView;
import io.slipway.mesosapi.AgentId;
import io.slipway.replication.FormatLevel;
import io.slipway.scheduler.snapshot.Snapshot;
import io.slipway.testing.Await;
import io.slipway.vips.copy.VipFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Today's code on whole homes that earlier versions wrote, as a {@code slipway up} that was killed left them.
 *
 * <p>{@code state-1.zip}: three instances of {@code /shop/web}, one of {@code /shop/store} on a persistent volume,
 * {@code /broken}, which fails again and again, a second source of packages, and an agent that is deactivated.
 *
 * <p>{@code state-2.zip}: the group {@code /shop} with four versions of {@code /shop/web}, whose last deployment is
 * under way, a volume, a secret and its user, a relative dependency; a second app with the same service name; users,
 * an API token, quotas, and two agents of which one is public.
 *
 * <p>{@code state-3.zip}: {@code /shop/web} with two health checks and a deployment under way, a volume, an app that
 * fails, a group with a dependency, and two agents of which one is public.
 *
 * <p>{@code state-4.zip}, from before reservations: {@code /shop/store} with a volume and a check, the pod {@code
 * /shop/pair}, a weight, and planned maintenance.
 *
 * <p>{@code state-5.zip}, from before weights and autoscaling: {@code /shop/web} with a virtual IP, and three releases
 * of it, which are live, rolled back and under way.
 *
 * <p>{@code state-6.zip}, from before the times of backups and of the use of tokens: an admin with an API token.
 *
 * <p>{@code state-7.zip}, by release ba52d426: two jobs with a schedule and runs, a pod, a waiting plan, an autoscaled
 * app, a held release and a secret. All exist twice: below {@code /snapshot} in a snapshot, below {@code /records} in
 * the records after it.
 *
 * <p>Fixtures are never replaced. Whoever changes a form adds the next one, made by the version before the change.
 */
class StateFormatTest {
    private static final AgentId AGENT = new AgentId("32e1c783-59f2-4819-902d-9650bcd10f14-S0");
    private static final Instant FIRST = Instant.parse("2026-11-22T21:49:00Z");
    private static final Instant SECOND = Instant.parse("2026-12-21T21:38:10Z");
    private static final Instant THIRD = Instant.parse("2026-12-22T05:03:21Z");
    private static final Instant SEVENTH = Instant.parse("2026-12-29T16:15:17Z");
    private static final PathId WEB = PathId.absolute("/shop/web");

    /** An API token of ann's, made for 366 days. */
    private static final String TOKEN =
            "eyJraWQiOiI0YjI5YWUzNWQyNDhkMmQzIiwidHlwIjoiSldUIiwiYWxnIjoiUlMyNTYifQ.eyJ1aWQiOiJhbm4iLCJ"
                    + "leHAiOjE4Mjk1MTE0NjcsImlhdCI6MTc5Nzg4OTA2NywianRpIjoiYjY2MDkyYzViYWFkMWQxMGViOTBiM2YyMmIzM"
                    + "mNhYzIifQ.Qzl_5Ma6bAeVhoQqGySsWBCOPVE0LibLH2Lu1WK8FKytoNl9XwO7uy_d7HklhNMo06O-2IwEgO5mtvEP"
                    + "k69XuZTcTClu3m4cuoD5N_4ZDnpoZkbpg7dJhenKCI4E8mH9VY1xdAI8R-3UZ5fIRDFfqYbwC1cv-NAtq4I-oZ_RD2"
                    + "BNL_CCDMGz1t6BJBhDHPmCQtwY8dX3Cm8Uo3wqwz2CkmdqBO5GSinxs-ScIQtkUZHFp4jKItZSx2eHRCyseT3xkz1W"
                    + "F7_pxzm1-F_RlFqy49DZVM_q3wwSnWyVLDCV6BjoGRLEb9efNjPzua72SRsWHiX7GuDprNq1RLeJIUA3lA";

    @TempDir
    private Path home;

    @Test
    void readsMasterStateWithAppsTasksAndSources() throws Exception {
        EarlierHome.unpack("state-1.zip", home);
        try (EarlierHome today = EarlierHome.lead(home, FIRST)) {
            Snapshot apps = today.scheduler().api().snapshot();
            assertThat(apps.tasks(WEB)).hasSize(3).extracting(Task::state).containsOnly("TASK_RUNNING");
            assertThat(apps.tasks(PathId.absolute("/shop/store")).get(0).localVolumes())
                    .hasSize(1);
            assertThat(app(apps, "/shop/web").labels()).containsEntry("TEAM", "shop");
            assertThat(apps.lastFailure(PathId.absolute("/broken"))).isPresent();
            assertThat(today.master()
                            .view()
                            .get(Await.seconds(), TimeUnit.SECONDS)
                            .awaited())
                    .containsOnlyKeys(AGENT);
            assertThat(today.master().reactivate(AGENT).get(Await.seconds(), TimeUnit.SECONDS))
                    .isTrue();
            assertThat(sources(today)).contains("\"Copy\"");
        }
    }

    @Test
    void readsAgentStateWithAllTasks() throws IOException {
        EarlierHome.unpack("state-1.zip", home);
        Checkpoints checkpoints = new Checkpoints(home.resolve("agents/0"));
        Checkpoints.Found found = checkpoints.find();

        assertThat(checkpoints.agentId()).contains(AGENT);
        assertThat(checkpoints.boot()).isPresent();
        assertThat(found.damaged()).isEmpty();
        assertThat(found.tasks())
                .hasSize(4)
                .extracting(entry -> entry.task().task().agentId())
                .containsOnly(AGENT);
        assertThat(found.tasks())
                .allSatisfy(entry -> assertThat(entry.reports().latest()).isNotNull());
    }

    @Test
    void readsAppsOfTheSecondFormatWithVersionsVolumesAndDeployments() throws Exception {
        EarlierHome.unpack("state-2.zip", home);
        try (EarlierHome today = EarlierHome.lead(home, SECOND)) {
            Snapshot apps = today.scheduler().api().snapshot();
            assertThat(apps.root().group(PathId.absolute("/shop")).orElseThrow().enforceRole())
                    .isTrue();
            assertThat(apps.root().allApps().keySet())
                    .extracting(PathId::toString)
                    .containsExactlyInAnyOrder(
                            "/broken",
                            "/dev/job",
                            "/edge",
                            "/shop/db",
                            "/shop/secretive",
                            "/shop/tools/mail",
                            "/shop/web",
                            "/staging/web");
            assertThat(apps.appVersions(WEB)).hasSize(4);
            assertThat(apps.tasks(WEB))
                    .as("old ones and those of the deployment")
                    .hasSize(5);
            assertThat(apps.tasks(PathId.absolute("/dev/job"))).hasSize(4);
            assertThat(apps.tasks(PathId.absolute("/shop/db")).get(0).localVolumes())
                    .hasSize(1);
            assertThat(app(apps, "/shop/tools/mail").dependencies()).isNotEmpty();
            assertThat(app(apps, "/shop/secretive").secrets()).hasSize(1);
            assertThat(apps.deployments())
                    .extracting(DeploymentInfo::id)
                    .containsExactly("8c09d9ca-fefb-4b0f-8284-3715d3c1cc4b");
        }
    }

    @Test
    void readsUsersTokensSecretsAndQuotasOfTheSecondFormat() throws Exception {
        EarlierHome.unpack("state-2.zip", home);
        try (EarlierHome today = EarlierHome.lead(home, SECOND)) {
            String login = "{\"uid\":\"ann\",\"password\":\"fixture-password\"}";
            Headers json = Headers.of("Content-Type", "application/json");
            assertThat(EarlierHome.ask(today.auth().api(), "POST", "/acs/api/v1/auth/login", json, login)
                            .status())
                    .isEqualTo(200);
            Headers ann = json.with("Authorization", "token=" + TOKEN);
            assertThat(EarlierHome.ask(today.gate(), "GET", "/v2/apps/shop/web", ann, "")
                            .status())
                    .isEqualTo(200);
            assertThat(EarlierHome.ask(today.gate(), "DELETE", "/v2/apps/edge", ann, "")
                            .status())
                    .as("she develops /shop only")
                    .isEqualTo(403);
            assertThat(today.secrets().find("shop/db-password")).contains("fixture-value");
            assertThat(EarlierHome.ask(today.master().handler(), "GET", "/quota", Headers.NONE, "")
                            .text())
                    .contains("\"jenkins\"", "\"dev\"");
        }
    }

    @Test
    void readsTasksOfAgentsOfTheSecondFormat() throws IOException {
        EarlierHome.unpack("state-2.zip", home);
        Checkpoints.Found inner = new Checkpoints(home.resolve("agents/0")).find();
        Checkpoints.Found open = new Checkpoints(home.resolve("agents/1")).find();

        assertThat(inner.damaged()).isEmpty();
        assertThat(inner.tasks()).hasSize(13);
        assertThat(open.damaged()).isEmpty();
        assertThat(open.tasks())
                .singleElement()
                .satisfies(entry ->
                        assertThat(entry.task().task().taskId().value()).startsWith("edge."));
    }

    @Test
    void appsOfTheThirdFormatAreThereWithTheirHealthAndDeployments() throws Exception {
        EarlierHome.unpack("state-3.zip", home);
        try (EarlierHome today = EarlierHome.lead(home, THIRD)) {
            Snapshot apps = today.scheduler().api().snapshot();
            assertThat(apps.root().allApps().keySet())
                    .extracting(PathId::toString)
                    .containsExactly("/broken", "/shop/db", "/shop/web", "/team/a", "/team/b");
            assertThat(apps.appVersions(WEB)).hasSize(2);
            assertThat(apps.tasks(WEB))
                    .as("three old ones and one of the deployment")
                    .hasSize(4)
                    .filteredOn(task -> task.healthCheckResults().size() == 2)
                    .hasSize(3);
            assertThat(apps.tasks(PathId.absolute("/shop/db")).get(0).localVolumes())
                    .hasSize(1);
            assertThat(apps.lastFailure(PathId.absolute("/broken"))).isPresent();
            assertThat(apps.deployments())
                    .extracting(DeploymentInfo::id)
                    .containsExactly("d635a73e-9492-436b-9cf0-932575230752");
        }
        Checkpoints.Found inner = new Checkpoints(home.resolve("agents/0")).find();
        assertThat(inner.damaged()).isEmpty();
        assertThat(inner.tasks())
                .extracting(entry -> entry.task().task().taskId().value())
                .filteredOn(id -> id.startsWith("shop_web."))
                .hasSize(4);
    }

    @Test
    void volumesWithoutReservationsPodsWeightsAndMaintenanceAreThere() throws Exception {
        EarlierHome.unpack("state-4.zip", home);
        try (EarlierHome today = EarlierHome.lead(home, Instant.parse("2026-12-26T07:32:09Z"))) {
            Snapshot apps = today.scheduler().api().snapshot();
            assertThat(apps.tasks(PathId.absolute("/shop/store")).get(0).localVolumes())
                    .hasSize(1);
            assertThat(apps.podInstances(PathId.absolute("/shop/pair"))).hasSize(1);
            MasterView master = today.master().view().get(Await.seconds(), TimeUnit.SECONDS);
            assertThat(master.weights()).containsEntry("web", 2.5);
            assertThat(master.maintenance().toString()).contains("10.0.0.9");
        }
        Checkpoints.Found found = new Checkpoints(home.resolve("agents/0")).find();
        assertThat(found.damaged()).isEmpty();
        assertThat(found.tasks())
                .filteredOn(entry -> !entry.task().task().volumes().isEmpty())
                .singleElement()
                .satisfies(entry -> assertThat(entry.task().task().resources())
                        .allMatch(resource -> resource.traits().isNone()));
    }

    @Test
    void readsRollingReleasesAndVirtualIpsWithoutWeights() throws Exception {
        EarlierHome.unpack("state-5.zip", home);
        try (EarlierHome today = EarlierHome.lead(home, Instant.parse("2026-12-26T15:56:47Z"))) {
            Snapshot apps = today.scheduler().api().snapshot();
            assertThat(apps.releases())
                    .extracting(release -> release.status().state().text())
                    .containsExactly("live", "rolled-back", "deploying");
            assertThat(apps.releases())
                    .allMatch(release -> release.status().stage() == null
                            && release.plan().policy().staging() == null);
            assertThat(apps.releases().get(2).plan().before()).containsOnlyKeys(WEB);
            assertThat(apps.tasks(WEB)).hasSize(2);
        }
        assertThat(new VipFile(home.resolve("vips.json"))
                        .read()
                        .orElseThrow()
                        .vips()
                        .values())
                .singleElement()
                .satisfies(vip -> assertThat(vip.serving()).hasSize(2).allMatch(backend -> backend.weight() == 100));
    }

    @Test
    void readsTokensWithoutTheTimeOfTheirUse() throws Exception {
        EarlierHome.unpack("state-6.zip", home);
        try (EarlierHome today = EarlierHome.lead(home, Instant.parse("2026-12-27T00:48:14Z"))) {
            Headers json = Headers.of("Content-Type", "application/json");
            String login = EarlierHome.ask(
                            today.auth().api(),
                            "POST",
                            "/acs/api/v1/auth/login",
                            json,
                            "{\"uid\":\"admin\",\"password\":\"fixture-password\"}")
                    .text();
            Headers admin = json.with(
                    "Authorization", "token=" + Json.parse(login).path("token").asText());
            assertThat(EarlierHome.ask(today.auth().api(), "GET", "/acs/api/v1/tokens", admin, "")
                            .text())
                    .contains("\"name\":\"ci\"", "2027-12-28T00:48:13Z")
                    .doesNotContain("used");
        }
    }

    @Test
    void readsJobsPodsPlansAutoscalingAndHeldReleasesFromSnapshotAndRecords() throws Exception {
        EarlierHome.unpack("state-7.zip", home);
        try (EarlierHome today = EarlierHome.lead(home, SEVENTH)) {
            Snapshot apps = today.scheduler().api().snapshot();
            assertThat(apps.releases())
                    .hasSize(2)
                    .allSatisfy(release ->
                            assertThat(String.valueOf(release.status().stage())).contains("HOLDING"));
            assertThat(EarlierHome.read(today.jobs(), "/v1/jobs")).hasSize(4);
            for (String group : List.of("snapshot", "records")) {
                JsonNode report =
                        EarlierHome.read(today.jobs(), "/v1/jobs/" + group + ".report?embed=schedules&embed=history");
                assertThat(report.at("/schedules/0/nextRunAt").asText()).startsWith("2026-12-30T01:30");
                assertThat(report.at("/history/successCount").asInt()).isOne();
                assertThat(EarlierHome.read(today.jobs(), "/v1/jobs/" + group + ".long/runs")
                                .at("/0/status")
                                .asText())
                        .isEqualTo("ACTIVE");
                assertThat(apps.podInstances(PathId.absolute("/" + group + "/pair")))
                        .hasSize(1);
                assertThat(apps.tasks(PathId.absolute("/" + group + "/web")))
                        .as("two old tasks and the canary")
                        .hasSize(3);
                assertThat(apps.tasks(PathId.absolute("/" + group + "/db")))
                        .hasSize(2)
                        .allMatch(task -> task.localVolumes().size() == 1);
                JsonNode plan = EarlierHome.read(today.plans(), "/services/" + group + "/db/v1/plans/careful");
                assertThat(plan.path("startedAt").asText()).startsWith("2026-12-29T16:1");
                assertThat(plan.at("/phases/0/steps").findValuesAsText("status"))
                        .containsExactly("WAITING", "WAITING");
                assertThat(EarlierHome.read(today.autoscale(), "/slipway/v1/autoscale/" + group + "/scaled")
                                .path("changes")
                                .toString())
                        .contains("\"from\":1", "\"to\":2");
                assertThat(today.secrets().find(group + "/password")).contains("fixture-value");
            }
        }
        Checkpoints.Found found = new Checkpoints(home.resolve("agents/0")).find();
        assertThat(found.damaged()).isEmpty();
        assertThat(found.tasks()).hasSize(20);
    }

    /** A codec that adds, renames or drops something would prevent a rollback, or lose data. */
    @Test
    void writesTheStateOfThePreviousReleaseAsThatReleaseDid() throws Exception {
        EarlierHome.unpack("state-7.zip", home);
        RewrittenState state = new RewrittenState();
        EarlierHome.lead(home, SEVENTH, state::watch).close();

        assertThat(state.compared())
                .contains(
                        "scheduler snapshot",
                        "scheduler record",
                        "jobs record",
                        "services record",
                        "autoscale record",
                        "master snapshot");
        assertThat(state.differences())
                .as("see 'Formats on disk' in docs/develop/internals.md")
                .isEmpty();
    }

    @Test
    void raisingTheLevelOfALogSwitchesNoPoliciesOn() throws Exception {
        EarlierHome.unpack("state-2.zip", home);
        try (EarlierHome today = EarlierHome.lead(home, SECOND)) {
            Await.until("the policies to be read", today.policies()::isCurrent);
            assertThat(today.policies().state().enforces()).isFalse();
            assertThat(today.policies().state().hidesDefinitions()).isFalse();
            assertThat(home.resolve("log/format")).hasContent("slipway-log " + FormatLevel.OLDEST);
        }
    }

    private static AppDefinition app(Snapshot apps, String id) {
        return apps.root().app(PathId.absolute(id)).orElseThrow();
    }

    private static String sources(EarlierHome today) throws Exception {
        String kind = "application/vnd.dcos.package.repository.list-%s+json;charset=utf-8;version=v1";
        Headers headers = Headers.of("Content-Type", kind.formatted("request"), "Accept", kind.formatted("response"));
        return EarlierHome.ask(today.packages().handler(), "POST", "/package/repository/list", headers, "{}")
                .text();
    }
}
