package io.slipway.node.policy;

import static io.slipway.node.policy.PolicyCluster.ADMIN;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.json.Json;
import io.slipway.mesosapi.CommandInfo;
import io.slipway.mesosapi.Confinement;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.FrameworkInfo;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.testing.Await;
import io.slipway.testing.Checkout;
import io.slipway.testing.SlowTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who is confined, what a change of policies does to existing workloads, and the frameworks of developers. */
@SlowTest
class EnforcementTest {
    private static PolicyCluster cluster;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        Path packages = Checkout.path("universe-packages/packages");
        try (Stream<Path> files = Files.walk(packages)) {
            for (Path file : files.toList()) {
                Files.copy(file, folder.resolve("universe").resolve(packages.relativize(file)));
            }
        }
        cluster = PolicyCluster.start(folder, true);
        for (String name : List.of("shop", "bank", "mixed")) {
            cluster.addDeveloper(name, "/" + name);
        }
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static String app(String path, String more) {
        return "{'id':'" + path + "','cmd':'work','cpus':0.1,'mem':32,'portDefinitions':[]" + more + "}";
    }

    private static TaskInfo run(String user, String path, String more) {
        cluster.ok(user, "POST", "/v2/apps", app(path, more));
        return cluster.agent.await(path, 1);
    }

    private static String userOf(TaskInfo task) {
        return Confinement.of(task).map(Confinement::user).orElse("none");
    }

    @Test
    void eachDeveloperHasTheUserOfTheirPathWhateverTheLabelsSay() {
        TaskInfo bank = run("bank", "/bank/api", "");
        String forged =
                ",'labels':{'" + Confinement.LABEL + "':'" + bank.labels().get(Confinement.LABEL) + "'}";
        cluster.addDeveloper("anywhere", "/");

        assertThat(userOf(bank)).isEqualTo("team-bank");
        assertThat(userOf(run("shop", "/shop/api", forged))).isEqualTo("team-shop");
        assertThat(userOf(run("shop", "/shop/named", ",'user':'team-shop'"))).isEqualTo("team-shop");
        assertThat(userOf(run("anywhere", "/web", ""))).isEqualTo("team-web");
        assertThat(userOf(run(ADMIN, "/monitor", forged + ",'user':'root'"))).isEqualTo("none");
        assertThat(cluster.refusal("shop", "POST", "/v2/apps", app("/shop/x", ",'user':'team-bank'")))
                .endsWith("user=team-bank");
        assertThat(cluster.cli("shop", "slipway policy allow /shop root").text())
                .contains("it is for admin");
        assertThat(cluster.cli("shop", "slipway policy show /shop/api").text()).contains("run as team-shop", "CHOWN");
    }

    @Test
    void namesThatLookLikePartsOfTaskIdsDoNotChangeThePath() {
        cluster.addDeveloper("solo", "/solo");
        cluster.ok(
                "solo",
                "POST",
                "/v2/pods",
                "{'id':'/solo','containers':[{'name':'instance-x','exec':{'command':{'shell':'work'}},"
                        + "'resources':{'cpus':0.1,'mem':32}}]}");
        cluster.ok(
                "shop",
                "POST",
                "/v1/jobs",
                "{'id':'shop.a.instance-x','run':{'cmd':'work','cpus':0.1,'mem':32,'disk':0}}");
        cluster.ok("shop", "POST", "/v1/jobs/shop.a.instance-x/runs", "");

        assertThat(cluster.agent.user("/solo", 1)).isEqualTo("team-solo");
        assertThat(cluster.agent.user("/shop/a/instance-x", 1)).isEqualTo("team-shop");
        assertThat(userOf(run("shop", "/shop/b.instance-x.c.1", ""))).isEqualTo("team-shop");
    }

    @Test
    void anAdminsAppStaysAsItIsUntilADeveloperChangesIt() {
        TaskInfo first = run(ADMIN, "/mixed/old", "");
        assertThat(userOf(run("mixed", "/mixed/new", ""))).isEqualTo("team-mixed");
        assertThat(cluster.exec("mixed", first)).endsWith("slipway policy allow /mixed/old unconfined");
        assertThat(cluster.exec(ADMIN, first)).isEmpty();

        cluster.ok("mixed", "PATCH", "/v2/apps/mixed/old?dryRun=true", "{'cmd':'other'}");
        cluster.ok("mixed", "PATCH", "/v2/apps/mixed/old?force=true", "{'instances':2}");
        assertThat(cluster.agent.user("/mixed/old", 2)).isEqualTo("none");

        cluster.admin("slipway policy allow /mixed/old unconfined");
        assertThat(cluster.exec("mixed", first)).isEmpty();
        assertThat(cluster.admin("slipway policy reset /mixed/old")).contains("app /mixed/old");

        var unused = run(ADMIN, "/mixed/taken", "");
        cluster.ok("mixed", "PATCH", "/v2/apps/mixed/taken?force=true", "{'cmd':'other'}");
        assertThat(cluster.agent.user("/mixed/taken", 2)).isEqualTo("team-mixed");
    }

    @Test
    void aTighterPolicyListsItsVictimsFirstAndStopsNothing() {
        cluster.admin("slipway policy allow /shop/tight root");
        TaskInfo task = run("shop", "/shop/tight/a", ",'user':'root'");
        String deny = "slipway policy deny /shop/tight root";
        String remedy = "slipway policy allow /shop/tight/a root";

        PolicyCluster.Output refused = cluster.cli(ADMIN, deny);
        assertThat(refused.exitCode()).isOne();
        assertThat(refused.text()).contains(remedy, "--allow-existing");
        assertThat(cluster.admin(deny + " --dry-run")).contains(remedy);
        assertThat(cluster.admin("slipway policy report")).doesNotContain(remedy);

        cluster.admin(deny + " --force");
        assertThat(cluster.admin("slipway policy report")).contains(remedy);
        assertThat(cluster.refusal("shop", "PATCH", "/v2/apps/shop/tight/a?force=true", "{'instances':2}"))
                .endsWith(remedy);
        assertThat(cluster.agent.killed).doesNotContain(task.taskId());
        cluster.ok("shop", "DELETE", "/v2/apps/shop/tight/a/tasks", "");
        Await.until(
                "the master to refuse the next task",
                () -> cluster.ok("shop", "GET", "/v2/apps/shop/tight/a", "").contains(remedy));
        cluster.admin(remedy);
        assertThat(cluster.agent.user("/shop/tight/a", 2)).isEqualTo("team-shop");
    }

    @Test
    void aNewTeamListsTheWorkloadsThatItWouldRefuse() {
        var unused = run(ADMIN, "/crm/old", ",'user':'root'");
        assertThat(cluster.cli(ADMIN, "slipway team create crm").text()).contains("slipway policy allow /crm/old root");

        cluster.admin("slipway team create crm --force");

        assertThat(userOf(run(ADMIN, "/crm/new", ""))).isEqualTo("team-crm");
    }

    private static JsonNode ask(String user, String method, String path, String body) {
        return Json.parse(cluster.ok(user, method, path, body));
    }

    private static void createTeam(String name) {
        cluster.addDeveloper(name, "/" + name);
        cluster.ok(ADMIN, "PUT", "/slipway/v1/teams/" + name + "?force=true", "{'limits':{'cpus':500}}");
    }

    @Test
    void whatTheQuotaOfATeamDoesNotCountCannotGrow() {
        String old = "/v2/apps/early/old?force=true";
        var unused = run(ADMIN, "/early/old", "");
        createTeam("early");
        cluster.ok(ADMIN, "POST", "/v2/apps", app("/early/lb", ",'acceptedResourceRoles':['slave_public']"));

        for (String more :
                List.of("'instances':2", "'mem':64", "'everyNode':true", "'autoscale':{'min':1,'max':3,'cpu':0.5}")) {
            assertThat(cluster.refusal("early", "PATCH", old, "{" + more + "}"))
                    .as(more)
                    .endsWith("slipway app update /early/old role=early");
        }
        assertThat(cluster.refusal("early", "PUT", "/v2/groups/early?force=true&dryRun=true", "{'scaleBy':2}"))
                .contains("outside the quota");
        assertThat(cluster.refusal("early", "PATCH", "/v2/apps/early/lb?force=true", "{'instances':2}"))
                .contains("public agents");
        cluster.ok("early", "PATCH", old, "{'cmd':'fixed'}");
        cluster.ok("early", "POST", "/v2/apps/early/old/restart?force=true", "");
        cluster.ok(ADMIN, "PATCH", old, "{'instances':2}");

        JsonNode stuck = ask("early", "PATCH", old, "{'role':'early','cpus':600}");
        cluster.ok(
                "early",
                "DELETE",
                "/v2/deployments/" + stuck.path("deploymentId").asText(),
                "");
        assertThat(ask("early", "GET", old, "").at("/app/role").asText()).isEqualTo("*");
    }

    @Test
    void aVersionFromBeforeTheTeamComesBackWithTheTeamsRole() {
        String web = "/v2/apps/back/web?force=true";
        String version = "'version':"
                + ask(ADMIN, "POST", "/v2/apps", app("/back/web", "")).path("version");
        createTeam("back");

        for (List<String> rollback : List.of(
                List.of("PUT", web, "{" + version + "}"),
                List.of("PUT", "/v2/groups/back?force=true", "{" + version + "}"),
                List.of(
                        "POST",
                        "/slipway/v1/releases?force=true",
                        "{'apps':[" + app("/back/web", ",'role':'*'," + version) + "]}"))) {
            cluster.ok("back", "PATCH", web, "{'role':'back','cmd':'broken'}");
            cluster.ok("back", rollback.get(0), rollback.get(1), rollback.get(2));

            JsonNode app = ask("back", "GET", web, "").path("app");
            assertThat(app.path("cmd").asText() + " as " + app.path("role").asText())
                    .as(rollback.get(1))
                    .isEqualTo("work as back");
        }
    }

    @Test
    void aFrameworkNeedsAReservationForAVipByAddress() {
        createTeam("grid");
        TaskInfo model = run("grid", "/grid/model", "").withLabels(Map.of("vip_PORT0", "tcp://203.0.113.9:80"));
        String remedy = "slipway team update grid --vip 203.0.113.9";

        try (ForeignFramework grid =
                new ForeignFramework(cluster, "grid", ForeignFramework.info("grid", "grid", Map.of()))) {
            assertThat(grid.launch("grid@1", model, same -> same)).endsWith(remedy);
            cluster.admin(remedy);
            assertThat(grid.launch("grid@2", model, same -> same)).isEmpty();
        }
    }

    @Test
    void aDevelopersTaskCannotPassForOneOfOperators() {
        cluster.addDeveloper("loose", "/loose");
        TaskInfo model = run(ADMIN, "/loose/model", "");

        try (ForeignFramework loose =
                new ForeignFramework(cluster, "loose", ForeignFramework.info("loose", "loose", Map.of()))) {
            assertThat(loose.launch("loose_lb.instance-1", model, same -> same)).endsWith("loose_lb@worker-1");
            assertThat(loose.launch("loose_lb@worker-1", model, same -> same)).isEmpty();
        }
    }

    @Test
    void aTeamStaysWhileItHasAFrameworkOrAReservation() {
        String team = "/slipway/v1/teams/last?wipe=true";
        String form = "slaveId=" + run(ADMIN, "/somewhere", "").agentId()
                + "&resources=[{'name':'cpus','type':'SCALAR','scalar':{'value':1},"
                + "'role':'last/db','reservation':{'principal':'admin'}}]";
        createTeam("last");

        try (ForeignFramework framework =
                new ForeignFramework(cluster, "last", ForeignFramework.info("last-db", "last", Map.of()))) {
            FrameworkId id = framework.id();
            assertThat(cluster.send(ADMIN, "DELETE", team, "").text()).contains("still has the framework last-db");
            cluster.ok("last", "POST", "/mesos/teardown", "frameworkId=" + id);
        }
        cluster.ok(ADMIN, "POST", "/mesos/reserve", form);
        assertThat(cluster.send(ADMIN, "DELETE", team, "").text()).contains("still has the reservation cpus");
        cluster.ok(ADMIN, "POST", "/mesos/unreserve", form);
        cluster.ok(ADMIN, "DELETE", team, "");
    }

    @Test
    void aPodIsWarnedOfAVipThatIsTaken() {
        String pod = "{'id':'/shop/%s','containers':[{'name':'c','exec':{'command':{'shell':'work'}},"
                + "'resources':{'cpus':0.1,'mem':32},"
                + "'endpoints':[{'name':'web','hostPort':0,'labels':{'VIP_0':'/shop/cart:80'}}]}]}";

        assertThat(cluster.send("shop", "POST", "/v2/pods", pod.formatted("first"))
                        .headers()
                        .all("X-Slipway-Warning"))
                .isEmpty();
        assertThat(cluster.send("shop", "POST", "/v2/pods", pod.formatted("second"))
                        .headers()
                        .all("X-Slipway-Warning"))
                .singleElement()
                .asString()
                .startsWith("the VIP /shop/cart:80 of /shop/second is also used by /shop/first");
    }

    @Test
    void theAuditLogNamesUserAppAndProgramOfACommand() {
        assertThat(cluster.exec("bank", run("bank", "/bank/db", ""))).isEmpty();

        JsonNode entry =
                Await.value(
                        "the entry",
                        Duration.ofSeconds(60),
                        () -> Json.parse(cluster.send(ADMIN, "GET", "/system/v1/audit", "")
                                        .body())
                                .findParents("program")
                                .stream()
                                .filter(one -> one.path("who").asText().equals("bank"))
                                .findFirst()
                                .orElse(null));
        assertThat(entry.toString())
                .contains("\"concerns\":\"/bank/db\"", "\"program\":\"psql\"")
                .doesNotContain("hidden");
    }

    @Test
    void bundledPackagesOfAdminsAreUnprivilegedButNotJudged() {
        TaskInfo edge = run(ADMIN, "/edge", ",'user':'daemon','labels':{'DCOS_PACKAGE_NAME':'edge'}");
        TaskInfo fake = run("shop", "/shop/edge", ",'labels':{'DCOS_PACKAGE_NAME':'edge'}");

        assertThat(Confinement.of(edge).orElseThrow().lowPorts()).isTrue();
        assertThat(Confinement.of(fake).orElseThrow().lowPorts()).isFalse();
    }

    @Test
    void theBaselineAllowsEveryBundledPackage() throws IOException {
        List<String> names;
        try (Stream<Path> folders = Files.walk(Checkout.path("universe-packages/packages"))) {
            names = folders.filter(path -> path.endsWith("package.json"))
                    .map(path -> path.getName(path.getNameCount() - 3).toString())
                    .distinct()
                    .toList();
        }
        assertThat(names).contains("kafka", "edge");
        cluster.admin("slipway policy deny /strict unconfined");
        for (String name : names) {
            String rendered = cluster.admin("slipway package install " + name + " --render --app-id /strict/" + name);
            String route = rendered.contains("\"apps\"") ? "/v2/groups" : "/v2/apps";
            HttpResponse.Full answer = cluster.as(ADMIN)
                    .send(HttpRequest.json("POST", route + "?dryRun=true", rendered))
                    .join();
            assertThat(answer.status()).as(name + ": " + answer.text()).isLessThan(300);
            // The master knows by name only the packages that were released without the label.
            String label = name.equals("spark-connect") ? ",'SLIPWAY_CONFINED':'true'" : "";
            String labels = ",'labels':{'DCOS_PACKAGE_NAME':'" + name + "'" + label + "}";
            assertThat(userOf(run(ADMIN, "/own-" + name, labels))).isEqualTo("team-own-" + name);
        }
    }

    private static String subscribe(String user, FrameworkInfo info) {
        try (ForeignFramework framework = new ForeignFramework(cluster, user, info)) {
            return framework.refusal();
        }
    }

    @Test
    void aFrameworkCannotTakeWhatBelongsToOthers() {
        FrameworkInfo own = ForeignFramework.info("batch", "shop/batch", Map.of());
        try (ForeignFramework bank =
                new ForeignFramework(cluster, "bank", ForeignFramework.info("ledger", "bank", Map.of()))) {
            assertThat(subscribe("shop", own.withId(bank.id()))).contains("does not belong to /shop");
            assertThat(subscribe("shop", own.withId(new FrameworkId("made-up"))))
                    .contains("removed");
            assertThat(subscribe("shop", own.withLabels(Map.of("SLIPWAY_PATH", "/bank"))))
                    .contains("may not run a framework at /bank");
            for (String role : List.of("*", "bank", "shopping", "slave_public")) {
                assertThat(subscribe("shop", ForeignFramework.info("batch", role, Map.of())))
                        .contains("with the role");
            }
            for (String name : List.of("Marathon", "api.marathon", "leader", "ledger")) {
                assertThat(subscribe("shop", ForeignFramework.info(name, "shop", Map.of())))
                        .contains("cannot have the name");
            }
            assertThat(cluster.send("shop", "POST", "/mesos/teardown", "frameworkId=" + bank.id())
                            .status())
                    .isEqualTo(403);
            cluster.ok("bank", "POST", "/mesos/teardown", "frameworkId=" + bank.id());
        }
    }

    @Test
    void tasksOfAFrameworkStayWithinItsPath() {
        TaskInfo model =
                run("bank", "/bank/model", ",'secrets':{'s':{'source':'bank/key'}},'env':{'S':{'secret':'s'}}");
        TaskInfo plain = model.withCommand(new CommandInfo(List.of(), Map.of(), true, "work", List.of(), null));
        FrameworkInfo info = ForeignFramework.info("workers", "shop", Map.of("SLIPWAY_DEVELOPER_OF", "/"));
        try (ForeignFramework shop = new ForeignFramework(cluster, "shop", info);
                ForeignFramework operators =
                        new ForeignFramework(cluster, ADMIN, ForeignFramework.info("any", "*", Map.of()))) {
            assertThat(shop.launch("t", model, same -> same)).contains("may not use the secret 'bank/key'");
            assertThat(shop.launch("t", model, ForeignFramework::delegated)).contains("may not use the secret");
            for (String id :
                    List.of(model.taskId().value(), "bank@1", "shop_.._bank@1", "bank.job_20260101000000abcde.1")) {
                assertThat(shop.launch(id, plain, same -> same)).contains("is one of /bank");
            }
            assertThat(shop.launch("shop_workers@1", plain, ForeignFramework::delegated))
                    .isEmpty();
            assertThat(cluster.agent.launched)
                    .filteredOn(task -> task.executor() != null)
                    .extracting(EnforcementTest::userOf)
                    .containsExactly("team-shop", "team-shop");

            assertThat(operators.launch("free@1", model, same -> same)).isEmpty();
            assertThat(cluster.agent.user("/free", 1)).isEqualTo("none");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "allow /shop rot | there is no power",
                "allow /Shop root | expected that of a group",
                "allow /shop/../bank root | expected that of a group",
                "allow /shop host-path=/srv/../etc | an absolute path without",
                "allow /shop priority=high | 0 to 1000",
                "allow /shop privileged=false | takes no value",
                "set /shop/api --storage 5 | a top-level path",
                "set /shop --hide-definitions | for the whole cluster"
            })
    void explainsMistakes(String arguments, String message) {
        PolicyCluster.Output output = cluster.cli(ADMIN, "slipway policy " + arguments);
        assertThat(output.exitCode()).isPositive();
        assertThat(output.text()).contains(message);
    }

    @Test
    void aClusterThatGetsLoginsLaterReportsUntilItIsTold(@TempDir Path folder) throws IOException {
        String remedy = "slipway policy allow /lab/old root";
        try (PolicyCluster open = PolicyCluster.start(folder, false)) {
            open.ok(ADMIN, "POST", "/v2/apps", app("/lab/old", ",'user':'root','instances':0"));
            assertThat(open.cli(ADMIN, "slipway policy list").text()).contains("has no logins");
        }
        try (PolicyCluster later = PolicyCluster.start(folder, true)) {
            later.addDeveloper("dev", "/lab");
            later.ok("dev", "POST", "/v2/apps", app("/lab/web", ""));
            assertThat(later.agent.user("/lab/web", 1)).isEqualTo("none");
            assertThat(later.admin("slipway policy report")).contains("only reported", remedy, "app /lab/web");
            assertThat(later.cli(ADMIN, "slipway policy enforce").text()).contains("nothing was changed", remedy);

            later.admin("slipway policy enforce --allow-existing");

            assertThat(later.admin("slipway policy report"))
                    .contains("are enforced", "app /lab/web")
                    .doesNotContain(remedy);
            assertThat(later.exec("dev", later.agent.await("/lab/web", 1))).contains("without isolation");
            assertThat(later.agent.killed).isEmpty();
            later.ok("dev", "POST", "/v2/apps/lab/web/restart?force=true", "");
            assertThat(later.agent.user("/lab/web", 2)).isEqualTo("team-lab");
            later.admin("slipway policy set --hide-definitions --storage 20");
        }
        try (PolicyCluster again = PolicyCluster.start(folder, true)) {
            assertThat(again.admin("slipway policy list")).contains("are enforced", "hidden", "20 MB", "allow root");
            assertThat(again.refusal(ADMIN, "POST", "/v2/apps", app("/lab/new", ",'user':'root'")))
                    .endsWith("/lab/new root");
            assertThat(again.admin("slipway policy set --no-hide-definitions")).contains("visible");
            again.admin("slipway policy enforce --off");
            again.ok(ADMIN, "POST", "/v2/apps", app("/lab/new", ",'user':'root'"));
        }
    }

    @Test
    void jobsOfReleasesAndVariablesOfRunsAreJudgedLikeJobs() {
        String path = "/slipway/v1/releases";
        String release = "{'apps':[" + app("/shop/cart", "") + "],'jobs':[{'from':'/shop/cart'%s}]}";
        String secret = ",'secrets':{'s':{'source':'bank/key'}},'env':{'S':{'secret':'s'}}";
        assertThat(cluster.refusal("shop", "POST", path, release.formatted(",'user':'root'")))
                .contains("root");
        assertThat(cluster.refusal("shop", "POST", path, release.formatted(",'id':'/bank/x'")))
                .contains("/bank");
        assertThat(cluster.refusal("shop", "POST", path, release.formatted(secret)))
                .contains("bank/key");
        cluster.ok("bank", "POST", "/v2/apps", app("/bank/hidden", ",'instances':0"));
        assertThat(cluster.refusal("shop", "POST", path, release.formatted("},{'id':'/shop/y','from':'/bank/hidden'")))
                .contains("/bank/hidden");
        cluster.ok("shop", "POST", path, release.formatted(""));
        assertThat(cluster.agent.user("/shop/cart/release", 1)).isEqualTo("team-shop");

        cluster.ok(ADMIN, "POST", "/v1/jobs", "{'id':'shop.given','run':{'cmd':'work'" + secret + "}}");
        assertThat(cluster.refusal("shop", "POST", "/v1/jobs/shop.given/runs", "{'env':{'A':'b'}}"))
                .contains("bank/key");
        assertThat(cluster.refusal("bank", "POST", "/v1/jobs/shop.given/backfill", "{'from':'2020-01-01T00:00Z'}"))
                .contains("given");
    }

    @Test
    void jobsThatWaitInReleasesCountForTheBudget() {
        String path = "/slipway/v1/releases";
        String release = "{'apps':[{'id':'/bank/#','cmd':'work','instances':0}],'jobs':[{'from':'/bank/#',"
                + "'dependencies':['/bank/nowhere'],'files':[{'path':'a','content':'" + "x".repeat(600_000) + "'}]}]}";
        cluster.ok("bank", "POST", "/v2/apps", app("/bank/nowhere", ",'constraints':[['hostname','IS','none']]"));
        cluster.admin("slipway policy set /bank --storage 1");

        cluster.ok("bank", "POST", path, release.replace("#", "first"));
        assertThat(cluster.refusal("bank", "POST", path, release.replace("#", "second")))
                .contains("jobs of active releases");
    }
}
