package io.slipway.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.json.Json;
import io.slipway.mesosapi.TaskState;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.scheduler.events.EventHub;
import io.slipway.scheduler.http.MarathonApi;
import io.slipway.scheduler.http.ServerInfo;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** {@code /slipway/v1/groups} on a complete scheduler. */
class GroupRollbackTest {
    private static final String SHOP = "/slipway/v1/groups/shop";

    private final TestCluster cluster = new TestCluster();
    private final Metrics metrics = new Metrics();
    private final MarathonApi api = new MarathonApi(
            cluster.api(),
            new EventHub(cluster.time.newLoop("events"), metrics, "e"),
            new ServerInfo("0.1.0", "127.0.0.1:7070", 7070, false, "marathon", "*", 604_800),
            metrics,
            cluster.time);

    GroupRollbackTest() {
        cluster.master.agent("a1", "cpus:32;mem:16384;disk:10000;ports:[31000-31999]", "container-engine:docker");
    }

    private JsonNode call(int status, String method, String path, String body) {
        var answer = api.handle(HttpRequest.of(
                        method, path, Headers.NONE, body.replace('\'', '"').getBytes(StandardCharsets.UTF_8)))
                .toCompletableFuture();
        cluster.advance(Duration.ofSeconds(30));
        HttpResponse.Full response =
                (HttpResponse.Full) answer.orTimeout(1, TimeUnit.MINUTES).join();
        assertThat(response.status()).as(response.text()).isEqualTo(status);
        return Json.parse(response.body());
    }

    private static String app(String name, String command, String more) {
        return "{'id':'/shop/" + name + "','cmd':'" + command + "'" + more + "}";
    }

    private void release(String... apps) {
        call(201, "POST", "/slipway/v1/releases", "{'apps':[" + String.join(",", apps) + "]}");
    }

    private JsonNode rollBack() {
        JsonNode plan = call(200, "GET", SHOP + "/rollback", "");
        call(201, "POST", SHOP + "/rollback?to=" + plan.path("version").asText(), "");
        return plan;
    }

    private List<String> running() {
        return cluster.master.tasks.all().stream()
                .filter(FakeTasks.FakeTask::live)
                .map(task -> task.info.command().value())
                .sorted()
                .toList();
    }

    @Test
    void twoRollbacksGoBackTwoReleasesWhateverOthersDeploy() {
        String pod =
                "{'id':'/shop/back/p','containers':[{'name':'c','exec':{'command':{'shell':'%s'}},'resources':{'cpus':0.1,'mem':32}}]}";
        release(app("a", "a1", ""), pod.formatted("p1"));
        release(app("a", "a2", ""), pod.formatted("p1"));
        release(app("a", "a3", ""), pod.formatted("p3"), app("new", "n3", ""));
        call(200, "PATCH", "/v2/apps/shop/a", "{'instances':2}");
        IntStream.range(0, 60).forEach(i -> cluster.put("/bank/a" + i, "{'cmd':'run','instances':0}"));
        JsonNode versions = call(200, "GET", SHOP + "/history", "").path("versions");
        assertThat(versions).hasSize(3);
        assertThat(versions.at("/1/changes").toString().replace("\"", ""))
                .isEqualTo("[{id:/shop/a,first:false,fields:[cmd]}]");
        assertThat(rollBack().at("/kept/0/id").asText()).isEqualTo("/shop/new");
        assertThat(running()).containsExactly("a2", "a2", "n3", "p1");
        String first = rollBack().path("version").asText();
        assertThat(running()).containsExactly("a1", "a1", "n3", "p1");
        assertThat(call(409, "GET", SHOP + "/rollback", "").toString()).contains("no previous version");
        call(409, "POST", SHOP + "/rollback?to=" + first, "");
    }

    @Test
    void keepsWhatHasEndedOrWouldLackItsData() {
        String mayEnd = ",'labels':{'SLIPWAY_MAY_END':'true'}";
        release(app("a", "a1", ""), app("db", "d1", ""), app("seed", "s1", mayEnd));
        release(
                app("a", "a2", ""),
                app(
                        "db",
                        "d2",
                        ",'container':{'type':'MESOS','volumes':[{'containerPath':'data','mode':'RW','persistent':{'size':10}}]}"),
                app("seed", "s2", mayEnd));
        cluster.master.tasks.end(cluster.master.tasks.live("seed.shop").get(0), TaskState.TASK_FINISHED, "", 0);
        cluster.advance(Duration.ofSeconds(5));
        assertThat(rollBack().path("kept").toString()).contains("without the data in data", "it has ended");
        assertThat(running()).containsExactly("a1", "d2");
    }

    @Test
    void doesNotUndoAnOlderChangeInPlaceOfANewApp() {
        release(app("a", "a1", ""));
        release(app("a", "a2", ""));
        release(app("b", "b1", ""));
        assertThat(call(409, "GET", SHOP + "/rollback", "").toString()).contains("would change nothing; /shop/b stays");
    }

    @Test
    void bringsBackTheImageOfAMovedTag() {
        String good = "sha256:" + "a".repeat(64);
        cluster.master.tasks.digest = good;
        release(app("a", "a1", ",'container':{'type':'DOCKER','docker':{'image':'api','forcePullImage':true}}"));
        cluster.master.tasks.digest = "sha256:" + "b".repeat(64);
        call(200, "POST", "/v2/apps/shop/a/restart", "");
        assertThat(rollBack().at("/changes/0/fields/0").asText()).isEqualTo("image");
        assertThat(cluster.master.tasks.live("a.shop"))
                .extracting(task -> task.image)
                .containsExactly("api@" + good);
    }

    @Test
    void refusesAMissingSecretAndUnclearRequests() {
        String secret = ",'env':{'P':{'secret':'p'}},'secrets':{'p':{'source':'%s'}}";
        release(app("a", "a1", secret.formatted("shop/pw")));
        release(app("a", "a2", secret.formatted("shop/pw.2")));
        cluster.scheduler().findSecretsWith("shop/pw.2"::equals);
        assertThat(call(409, "GET", SHOP + "/rollback", "").toString()).contains("slipway secret create shop/pw");
        call(400, "POST", SHOP + "/rollback", "");
        call(422, "POST", SHOP + "/rollback?to=2", "");
        call(422, "GET", SHOP + "/rollback?to=x", "");
        call(404, "GET", SHOP + "s/history", "");
        assertThat(running()).containsExactly("a2");
    }
}
