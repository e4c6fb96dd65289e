package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Part;
import io.slipway.testing.Ports;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A team's developer installs real Spark and real build agents, and an app of a higher priority preempts both. */
@LongTest(guards = {"spark", "jenkins", "jenkins-agents", "allocator"})
@SystemTest(part = Part.SERVICES)
@Needs(Need.ROOT)
class TeamBatchSystemTest {
    private static final Duration LIMIT = Duration.ofMinutes(4);
    private static final String PASSWORD = "the password of ann";
    private static final String SPARK_TOKEN = "a-token-for-spark";
    private static final String SPARK = "/service/shop/spark/v1";
    private static final String ACCOUNT = " --wait --set service.account-token=shop/account";

    @TempDir
    static Path folder;

    private static Slipway cluster;
    private static Slipway ann;
    private static String token;

    @BeforeAll
    static void up() throws IOException {
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
        cluster = Slipway.up(
                folder.resolve("home"), "--auth", "--stop-tasks", "--resources", "cpus:4;mem:8192;disk:40000");
        String admin = cluster.logIn("admin", AuthSystemTest.passwordIn(cluster));
        put(cluster, "/acs/api/v1/users/ann", "{'password':'" + PASSWORD + "'}");
        put(cluster, "/slipway/v1/teams/shop", "{'members':[{'name':'ann','role':'developer'}]}");
        cli(admin, "policy set /shop --storage 1");
        cli(admin, "policy set --hide-definitions");
        ann = Slipway.at(cluster.url());
        token = ann.logIn("ann", PASSWORD);
        put(
                ann,
                "/secrets/v1/secret/default/shop/account",
                "{'value':'"
                        + cli("auth token create batch --json")
                                .json()
                                .path("token")
                                .asText() + "'}");
    }

    @AfterEach
    void removeApps() {
        ann.send("PUT", "/v2/groups/shop?force=true", "{\"apps\":[]}");
        await(
                "the programs to end their tasks",
                cluster,
                "/mesos/slaves",
                all -> all.at("/slaves/0/used_resources/cpus").asDouble() == 0);
    }

    @AfterAll
    static void down() {
        cluster.close();
    }

    private static void put(Slipway who, String path, String json) {
        var answer = who.send("PUT", path, json.replace('\'', '"'));
        assertThat(answer.statusCode()).as(answer.body()).isBetween(200, 204);
    }

    private static Slipway.Outcome cli(String command) {
        return cli(token, command);
    }

    private static Slipway.Outcome cli(String login, String command) {
        Slipway.Outcome done = Slipway.run(
                Map.of("SLIPWAY_URL", cluster.url(), "SLIPWAY_TOKEN", login, "SLIPWAY_SPARK_TOKEN", SPARK_TOKEN),
                LIMIT,
                command.split(" "));
        assertThat(done.exitCode()).as(done.out() + done.err()).isZero();
        return done;
    }

    private static JsonNode await(String what, Slipway who, String path, Predicate<JsonNode> condition) {
        return Slipway.await(
                what, LIMIT, () -> Optional.of(who.json(path)).filter(condition).orElse(null));
    }

    private static void startUrgentApp(double cpus) {
        put(ann, "/v2/apps/shop/urgent", "{'cmd':'sleep 900','mem':32,'priority':90,'cpus':" + cpus + "}");
        ann.awaitRunning("shop/urgent", 1, LIMIT);
    }

    private static Slipway ownPort(String app) {
        return Slipway.at(
                "http://127.0.0.1:" + ann.running(app).get(0).at("/ports/0").asInt());
    }

    private static String submit(String options) throws IOException {
        return cli("spark submit --json --service shop/spark " + options + " --class " + GroupsProgram.class.getName()
                        + " " + GroupsProgram.jar(folder) + " " + folder.resolve("signal"))
                .json()
                .path("id")
                .asText();
    }

    @Test
    void aSparkProgramLosesAnExecutorToAnAppAndItsResultIsRight() throws IOException {

        put(ann, "/secrets/v1/secret/default/shop/token", "{'value':'" + SPARK_TOKEN + "'}");
        cli("package install spark --set service.name=shop/spark --set service.token=shop/token" + ACCOUNT);
        submit("--supervise --priority 900");
        assertThat(await(
                                "the refusal",
                                ann,
                                SPARK + "/submissions",
                                all -> all.at("/0/state").asText().equals("failed"))
                        .at("/0/message")
                        .asText())
                .contains("slipway policy allow", "priority=900");

        String driver = submit("--priority 10 --num-executors 1 --conf spark.task.maxFailures=1");
        await("the first result", ann, SPARK + "/submissions", all -> {
            assertThat(all.at("/1/state").asText()).as(all.toString()).isNotEqualTo("failed");
            return ann.get(SPARK + "/log/" + driver).body().contains("first 10");
        });
        assertThat(ownPort("shop/spark").get("/v1/log/" + driver).statusCode()).isEqualTo(403);
        assertThat(ownPort("shop/spark")
                        .send("POST", "/v1/submissions/create", "{}")
                        .statusCode())
                .isEqualTo(403);
        assertThat(ann.json("/mesos/roles").path("roles"))
                .anyMatch(role -> role.path("name").asText().equals("shop")
                        && role.at("/resources/cpus").asDouble() >= 1.6);

        loseTheFirstExecutor(driver);
        startUrgentApp(3);
        assertThat(cli("spark status --service shop/spark " + driver).out()).contains("Priority: 10", "/shop/urgent");
        assertThat(errors(driver)).contains("Executor 2 is decommissioned", "authentication enabled", "team-shop");

        put(ann, "/v2/apps/shop/urgent?force=true", "{'instances':0}");
        await(
                "the next executor",
                ann,
                SPARK + "/applications",
                all -> all.at("/0/executors/2/state").asText().equals("running"));
        Files.createFile(folder.resolve("signal"));
        JsonNode ended = await(
                "the end",
                ann,
                SPARK + "/submissions",
                all -> !all.at("/1/state").asText().equals("running"));
        assertThat(ended.at("/1/state").asText()).as(ended.toString()).isEqualTo("finished");
        assertThat(ann.get(SPARK + "/log/" + driver).body()).isEqualTo("first 10\nsecond 10\n");
        borrow();
    }

    /** As in an eviction, the driver sees the connection end before it learns why. */
    private static void loseTheFirstExecutor(String driver) {
        TaskProcesses.kill(
                "shop_spark@" + ann.json(SPARK + "/applications").at("/0/id").asText() + ".1", "java");
        Slipway.await("the second executor", LIMIT, () -> errors(driver).contains("with ID 2") ? driver : null);
        assertThat(errors(driver)).contains("Lost executor 1").doesNotContain("Remote RPC client disassociated");
    }

    private static String errors(String driver) {
        return ann.get(SPARK + "/log/" + driver + "?stream=stderr").body();
    }

    /** Without a driver, because a borrower gets no CPU on a busy machine. */
    private static void borrow() {
        String application =
                "{'driver':'spark://none@127.0.0.1:" + Ports.free() + "','settings':{'spark.slipway.revocable':'true'},"
                        + "'executors':[{'cores':1,'heapMb':64,'memoryMb':256,'count':1}]}";
        await("a borrower", cluster, "/mesos/slaves", all -> {
            ann.send(
                    "PUT",
                    SPARK + "/applications/spare",
                    application.replace('\'', '"'),
                    "X-Slipway-Spark-Token",
                    SPARK_TOKEN);
            return all.at("/slaves/0/used_resources/cpus_revocable").asDouble() == 1;
        });
    }

    @Test
    void theIdleBuildAgentGoesAndTheBusyOneFinishes() throws IOException {
        cli("package install hudson --set service.name=shop/ci --set node.cpus=0.5" + ACCOUNT);
        cli("package install jenkins-agents --set service.name=shop/agents --set controller.app=/shop/ci"
                + " --set controller.token=shop/ci/pool-token --set controller.connection=tcp"
                + " --set agents.mem=256 --set agents.minimum=2 --set scheduling.priority=0" + ACCOUNT);
        JenkinsDriver jenkins = new JenkinsDriver(
                ann, "shop/ci", List.of("Cookie", "dcos-acs-auth-cookie=" + token, "X-Requested-With", "test"));
        Path done = folder.resolve("done");
        jenkins.create("long", "linux", "id -un; set +x; until [ -e " + done + " ]; do sleep 1; done");
        jenkins.build("long");
        String busy = jenkins.awaitBegin("long", 1, LIMIT);
        String status = "/service/shop/agents/v1/status";
        await(
                "an idle and a busy agent",
                ann,
                status,
                pool -> pool.path("agents").findValuesAsText("state").containsAll(List.of("idle", "busy")));
        assertThat(ownPort("shop/agents")
                        .send("PUT", "/v1/templates/linux", "{\"minimum\":3}")
                        .statusCode())
                .isEqualTo(403);
        assertThat(cli("ci logs --service shop/agents " + busy).out()).contains("Connected");

        startUrgentApp(2);
        assertThat(jenkins.nodes()).containsExactly(busy);

        put(ann, "/v2/apps/shop/second", "{'cmd':'sleep 900','mem':32,'priority':90,'cpus':1}");
        await(
                "the notice",
                ann,
                status,
                pool -> pool.at("/agents/0/problem").asText().contains("/shop/second"));
        Files.createFile(done);
        assertThat(jenkins.awaitBuild("long", 1, LIMIT).path("result").asText()).isEqualTo("SUCCESS");
        assertThat(jenkins.console("long", 1)).contains("team-shop");
        ann.awaitRunning("shop/second", 1, LIMIT);
    }

    @Test
    void jobsAppsAndSecretsAreWithinTheTeamsBudget() {
        for (String request : List.of(
                "POST /v1/jobs {'id':'shop.a#','description':'TEXT','run':{'cmd':'true'}}",
                "POST /v2/apps {'id':'/shop/a#','cmd':'true','instances':0,'labels':{'a':'TEXT'}}",
                "PUT /secrets/v1/secret/default/shop/a# {'value':'TEXT'}")) {
            assertThat(Stream.of("1", "2", "3")
                            .map(number -> request.replace("#", number)
                                    .replace('\'', '"')
                                    .replace("TEXT", "x".repeat(400_000))
                                    .split(" "))
                            .map(parts -> ann.send(parts[0], parts[1], parts[2]).statusCode()))
                    .as(request)
                    .containsExactly(201, 201, 403);
        }
    }

    @Test
    void aConfinedTaskOwnsItsConfigFiles() {
        put(ann, "/v2/apps/shop/ini", """
                {'cmd':'test -O conf/a && cmp conf/b conf/c && touch conf/d && cat conf/a; exec sleep 900',
                 'cpus':0.1,'mem':32,'secrets':{'s':{'source':'shop/account'}},
                 'files':[{'path':'conf/a','content':'all read\\n','mode':'0400'},
                          {'path':'conf/b','secret':'s'},{'path':'conf/c','template':'{{secret.s}}'}]}""");
        ann.awaitRunning("shop/ini", 1, LIMIT);
        Slipway.await("its output", LIMIT, () -> cli("app log /shop/ini").out().contains("all read") ? true : null);
    }
}
