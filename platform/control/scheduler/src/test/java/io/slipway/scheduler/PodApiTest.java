package io.slipway.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.scheduler.events.EventHub;
import io.slipway.scheduler.http.MarathonApi;
import io.slipway.scheduler.http.ServerInfo;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** {@code /v2/pods} on a complete scheduler. Request bodies have single quotes. */
class PodApiTest {
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final String POD = "{'id':'/cart','scaling':{'kind':'fixed','instances':2},'containers':["
            + "{'name':'web','exec':{'command':{'shell':'serve'}},'resources':{'cpus':0.1,'mem':32}}]}";

    private final TestCluster cluster = TestCluster.with("cpus:2;mem:1024;disk:10000;ports:[31000-31999]");
    private final Metrics metrics = new Metrics();
    private final MarathonApi api = new MarathonApi(
            cluster.api(),
            new EventHub(cluster.time.newLoop("events"), metrics, "e"),
            new ServerInfo("0.1.0", "127.0.0.1:7070", 7070, false, "marathon", "*", 604_800),
            metrics,
            cluster.time);

    private HttpResponse.Full call(String method, String path, String body) {
        byte[] bytes = body.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
        return (HttpResponse.Full) cluster.await(
                api.handle(HttpRequest.of(method, path, Headers.NONE, bytes)).toCompletableFuture());
    }

    private JsonNode get(String path) {
        HttpResponse.Full response = call("GET", path, "");
        assertThat(response.status()).as(response.text()).isEqualTo(200);
        try {
            return MAPPER.readTree(response.body());
        } catch (IOException e) {
            throw new AssertionError(response.text(), e);
        }
    }

    private void create() {
        HttpResponse.Full created = call("POST", "/v2/pods", POD);
        assertThat(created.status()).as(created.text()).isEqualTo(201);
        assertThat(created.headers().first("Location")).contains("/cart");
        assertThat(created.headers().first("Marathon-Deployment-Id")).isPresent();
        cluster.untilDone();
    }

    @Test
    void showsAPodWithItsInstancesAndVersions() {
        assertThat(get("/v2/pods")).isEmpty();
        create();
        JsonNode pod = get("/v2/pods/cart");
        assertThat(get("/v2/pods")).containsExactly(pod);
        assertThat(pod.get("containers").get(0).get("name").asText()).isEqualTo("web");
        JsonNode status = get("/v2/pods/cart::status");
        assertThat(status.get("status").asText()).isEqualTo("STABLE");
        assertThat(status.get("instances")).hasSize(2);
        assertThat(get("/v2/pods::status")).containsExactly(status);
        String first = get("/v2/pods/cart::versions").get(0).asText();

        assertThat(call("PUT", "/v2/pods/cart", POD.replace("serve", "serve 2")).status())
                .isEqualTo(200);
        cluster.untilDone();
        assertThat(get("/v2/pods/cart::versions")).hasSize(2);
        assertThat(get("/v2/pods/cart::versions/" + first)).isEqualTo(pod);
    }

    @Test
    void killsSelectedInstances() {
        create();
        JsonNode instances = get("/v2/pods/cart::status").get("instances");
        String id = instances.get(0).get("id").asText();
        String other = instances.get(1).get("id").asText();
        HttpResponse.Full one = call("DELETE", "/v2/pods/cart::instances/" + id, "");
        assertThat(one.status()).isEqualTo(200);
        assertThat(one.text()).startsWith("{").contains(id);
        HttpResponse.Full list = call("DELETE", "/v2/pods/cart::instances", "['" + other + "']");
        assertThat(list.text()).startsWith("[").contains(other);
        assertThat(call("DELETE", "/v2/pods/cart::instances/none", "").text())
                .isEqualTo("{\"message\":\"the pod /cart has no instance none\"}");
    }

    @Test
    void deletesAPodInADeployment() {
        create();
        assertThat(call("DELETE", "/v2/pods/cart", "").status()).isEqualTo(202);
        cluster.untilDone();
        assertThat(call("GET", "/v2/pods/cart", "").text())
                .isEqualTo("{\"message\":\"pod with /cart does not exist\"}");
        assertThat(call("DELETE", "/v2/pods/cart", "").status()).isEqualTo(404);
    }

    @Test
    void acceptsProcessesInTheDefaultNetworkAndAnyProtocol() {
        call(
                "POST",
                "/v2/pods",
                POD.replace("{'id'", "{'networks':[{'mode':'container'}],'id'")
                        .replace("'exec'", "'endpoints':[{'name':'e','containerPort':80,'protocol':['http']}],'exec'"));
        call(
                "POST",
                "/v2/apps",
                "{'id':'/old','cmd':'serve',"
                        + "'ipAddress':{'discovery':{'ports':[{'number':80,'name':'http','protocol':'tcp'}]}}}");
        call("POST", "/v2/apps", "{'id':'/bare','cmd':'serve','networks':[{'mode':'container/bridge'}]}");

        assertThat(get("/v2/pods/cart").toString()).contains("\"name\":\"dcos\"", "\"protocol\":[\"http\"]");
        assertThat(get("/v2/apps/old").at("/app/networks/0/name").asText()).isEqualTo("dcos");
        assertThat(get("/v2/apps/bare").at("/app/tasks")).isEmpty();
    }

    @Test
    void warnsOfSeccompThatHasNoEffect() {
        HttpResponse.Full created = call(
                "POST",
                "/v2/pods",
                POD.replace("{'id'", "{'linuxInfo':{'seccomp':{'unconfined':true}},'id'")
                        .replace(
                                "'exec'",
                                "'image':{'kind':'DOCKER','id':'a'},"
                                        + "'linuxInfo':{'seccomp':{'unconfined':false}},'exec'"));

        assertThat(created.status()).isEqualTo(201);
        assertThat(created.headers().all("X-Slipway-Warning").toString())
                .contains("no effect on an executor", "chooses no profile");
    }

    @Test
    void rejectsUnsupportedFields() {
        String two = POD.replace("{'id'", "{'networks':[{'name':'a'},{'name':'b'}],'id'");
        HttpResponse.Full refused = call("POST", "/v2/pods", two);
        assertThat(refused.status()).isEqualTo(422);
        assertThat(refused.text()).contains("\"path\":\"/networks\"", "can join one network");
        HttpResponse.Full host =
                call("POST", "/v2/pods", POD.replace("{'id'", "{'volumes':[{'name':'a','host':'b'}],'id'"));
        assertThat(host.text()).contains("use this path in the command");
        HttpResponse.Full users = call(
                "POST",
                "/v2/pods",
                "{'id':'/cart','user':'ann','volumes':[{'name':'a'}],'containers':["
                        + "{'name':'x','resources':{'cpus':0.1,'mem':32},'exec':{'command':{'shell':'x'}},"
                        + "'volumeMounts':[{'name':'a','mountPath':'a'}]},"
                        + "{'name':'y','resources':{'cpus':0.1,'mem':32},'exec':{'command':{'shell':'y'}},'user':'bob',"
                        + "'volumeMounts':[{'name':'a','mountPath':'a'}]}]}");
        assertThat(users.text()).contains("must run as the same user, got 'ann' and 'bob'");
        assertThat(get("/v2/pods")).isEmpty();
    }
}
