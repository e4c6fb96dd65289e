package io.slipway.scheduler.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.json.Json;
import io.slipway.marathonapi.Additions;
import io.slipway.marathonapi.AppJson;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.PodDefinition;
import io.slipway.marathonapi.PodJson;
import io.slipway.marathonapi.TaskFailure;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients that do not get Slipway's additions, or drop them, change only what they mean to. */
class ReadModifyWriteTest extends MarathonApiCalls {
    private static final Headers PYTHON = Headers.of("User-Agent", "python-requests/2.28");
    private static final String FILE = "{'uri':'https://example.com/a','sha256':'" + "a".repeat(64) + "'}";

    ReadModifyWriteTest() {
        assertThat(post("/v2/groups", """
    {'id':'/g','apps':[{'id':'a','cmd':'sleep 9','mem':32,'env':{'configVersion':'7','tasks':'8'},
     'labels':{'lacks':'x'},'autoscale':{'max':3,'cpu':70},'resourceLimits':{'mem':64},'fetch':[%s]}]}
    """.formatted(FILE)).status()).isEqualTo(201);
    }

    private ObjectNode read(String path, Headers client) {
        return (ObjectNode) body(call(HttpRequest.get(path).withHeaders(client)));
    }

    private HttpResponse.Full write(String path, Headers client, JsonNode json) {
        HttpResponse.Full response = call(HttpRequest.of("PUT", path, client, Json.bytes(json)));
        assertThat(response.status()).as(response.text()).isEqualTo(200);
        return response;
    }

    private ObjectNode stored() {
        return AppJson.write(app("/g/a")).remove(List.of("version", "versionInfo"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void whatWasHiddenSurvives(boolean withVersions) {
        ObjectNode before = stored();
        ObjectNode group = read("/v2/groups/g", PYTHON);
        ObjectNode app = group.withObject("/apps/0").put("mem", 48);
        assertThat(app.has("autoscale")).isFalse();
        if (!withVersions) {
            group.remove("version");
            app.remove(List.of("version", "versionInfo"));
        }
        write("/v2/groups/g", PYTHON, group);
        assertThat(stored()).hasToString(before.put("mem", 48).toString());
    }

    @Test
    void whatAClientWithMarathonsTypesDropsSurvives() {
        ObjectNode before = stored();
        ObjectNode app = read("/v2/apps/g/a", Headers.NONE).withObject("/app").without("autoscale");
        app.withObject("/fetch/0").remove("sha256");
        assertThat(write("/v2/apps/g/a?partialUpdate=false", Headers.NONE, app)
                        .headers()
                        .all("X-Slipway-Warning"))
                .anyMatch(warning -> warning.startsWith("/g/a keeps its autoscale"));
        assertThat(stored()).isEqualTo(before);

        write("/v2/apps/g/a?partialUpdate=false", Headers.of("X-Slipway-Fields", "all"), app);
        assertThat(stored().toString()).doesNotContain("autoscale", "sha256");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/v2/apps/g/a", "/v2/apps", "/v2/groups"})
    void aResponseWarnsOfTheSetFieldsThatItLeavesOut(String path) {
        put("/v2/apps/g/a", "{'priority':0}");
        assertThat(warnings(path, PYTHON))
                .singleElement()
                .asString()
                .contains("(autoscale, priority)", "X-Slipway-Fields: all");
        assertThat(warnings(path, PYTHON.with("X-Slipway-Fields", "all"))).isEmpty();
        assertThat(warnings(path, Headers.NONE)).isEmpty();
        put("/v2/apps/g/a", "{'priority':null,'autoscale':{}}");
        assertThat(warnings(path, PYTHON)).isEmpty();
    }

    private List<String> warnings(String path, Headers client) {
        return call(HttpRequest.get(path).withHeaders(client)).headers().all("X-Slipway-Warning");
    }

    @Test
    void nullRemovesAnAddition() {
        write("/v2/apps/g/a?partialUpdate=false", PYTHON, stored().putNull("autoscale"));
        assertThat(app("/g/a").autoscale()).isNull();
    }

    @Test
    void aDefinitionThatWasNotReadReplacesEverything() {
        write("/v2/apps/g/a?partialUpdate=false", Headers.NONE, stored().without("autoscale"));
        assertThat(app("/g/a").autoscale()).isNull();
    }

    @Test
    void aPriorityStaysUntilNullRemovesIt() {
        put("/v2/apps/g/a", "{'priority':0}");
        write("/v2/apps/g/a?partialUpdate=false", PYTHON, stored().without("priority"));
        assertThat(app("/g/a").scheduling().priority()).hasValue(0);
        put("/v2/apps/g/a", "{'priority':null}");
        assertThat(app("/g/a").scheduling().priority()).isEmpty();
    }

    @Test
    void scalingKeepsTheLimits() {
        ObjectNode before = stored();
        put("/v2/apps/g/a", "{'instances':2}");
        assertThat(stored()).isEqualTo(before.put("instances", 2));
    }

    @Test
    void aPodKeepsItsChecksums() {
        String json = "{'id':'/p','containers':[{'name':'c','resources':{'cpus':1,'mem':32},'artifacts':[%s]}]}";
        PodDefinition pod = PodJson.read(Json.parse(json.formatted(FILE).replace('\'', '"')));
        ObjectNode sent = PodJson.write(pod);
        sent.withObject("/containers/0/artifacts/0").remove("sha256");
        new Additions(Additions.Client.UNKNOWN, scheduler.root.withRunSpec(pod, Instant.EPOCH))
                .keepInPod(pod.id(), sent);
        assertThat(sent).isEqualTo(PodJson.write(pod));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"/v2/apps/g/a?embed=app", "/v2/apps?embed=apps", "/v2/groups?embed=group.groups&embed=group.apps"
            })
    void aFailureHasOnlyMarathonsFieldsForPython(String request) {
        PathId id = PathId.absolute("/g/a");
        scheduler.failures.put(
                id, new TaskFailure(id, "t", "TASK_FAILED", "m", "h", Instant.EPOCH, Instant.EPOCH, "s", "why", 3));
        String path = request + ".lastTaskFailure";
        assertThat(read(path, PYTHON).findPath("lastTaskFailure").fieldNames())
                .toIterable()
                .containsOnly("appId", "host", "message", "state", "taskId", "timestamp", "version", "slaveId");
        assertThat(read(path, Headers.NONE).findPath("exitCode").asInt()).isEqualTo(3);
    }

    @Test
    void onlyTheHeaderRemovesWhatAJavaProgramLeavesOut() {
        Headers java = Headers.of("User-Agent", "Java/17.0.20");
        ObjectNode app = read("/v2/apps/g/a", java).withObject("/app").without("autoscale");
        write("/v2/apps/g/a?partialUpdate=false", java.with("Idempotency-Key", "0123456789abcdef"), app);
        assertThat(app("/g/a").autoscale()).isNotNull();
        write("/v2/apps/g/a?partialUpdate=false", java.with("X-Slipway-Fields", "all"), app);
        assertThat(app("/g/a").autoscale()).isNull();
    }
}
