package io.slipway.scheduler.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.Health;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.Task;
import io.slipway.marathonapi.TaskFailure;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Apps and their tasks. */
class MarathonApiTest extends MarathonApiCalls {
    @Test
    void createsAnApp() {
        HttpResponse.Full response = post("/v2/apps", "{'id':'web/a','cmd':'sleep 1','instances':2}");
        assertThat(response.status()).isEqualTo(201);
        assertThat(response.headers().first("Location")).contains("/web/a");
        assertThat(response.headers().first("Marathon-Deployment-Id")).contains("deployment-1");
        assertThat(response.headers().first("X-Marathon-Leader")).contains("http://127.0.0.1:7070");
        assertThat(response.headers().first("X-Frame-Options")).contains("DENY");
        JsonNode app = body(response);
        assertThat(app.get("id").asText()).isEqualTo("/web/a");
        assertThat(app.get("version").asText()).isEqualTo("2026-01-01T00:00:00.000Z");
        assertThat(app.get("deployments")).hasToString("[{\"id\":\"deployment-1\"}]");
        for (String count : List.of("tasksStaged", "tasksRunning", "tasksHealthy", "tasksUnhealthy")) {
            assertThat(app.get(count).asInt(-1)).isZero();
        }
    }

    @Test
    void refusesToCreateAnAppTwice() {
        post("/v2/apps", "{'id':'/a','cmd':'sleep 1'}");
        HttpResponse.Full response = post("/v2/apps", "{'id':'/a','cmd':'sleep 1'}");
        assertThat(response.status()).isEqualTo(409);
        assertThat(response.text()).isEqualTo("{\"message\":\"An app with id [/a] already exists.\"}");
    }

    @Test
    void namesTheDeploymentThatHoldsTheLock() {
        scheduler.failWith = ApiError.locked(List.of("one", "two"));
        HttpResponse.Full response = put("/v2/apps/a", "{'instances':2}");
        assertThat(response.status()).isEqualTo(409);
        assertThat(response.text())
                .isEqualTo("{\"message\":\"App is locked by one or more deployments. Override with the option "
                        + "'?force=true'. View details at '/v2/deployments/<DEPLOYMENT_ID>'.\","
                        + "\"deployments\":[{\"id\":\"one\"},{\"id\":\"two\"}]}");
    }

    @Test
    void updatesPartsOfAnApp() {
        HttpResponse.Full created = put("/v2/apps//a/b", "{'cmd':'sleep 1','mem':64}");
        assertThat(created.status()).isEqualTo(201);
        assertThat(created.headers().first("Location")).contains("/a/b");
        HttpResponse.Full changed = put("/v2/apps/a/b", "{'instances':3}");
        assertThat(changed.status()).isEqualTo(200);
        assertThat(changed.headers().first("Location")).isEmpty();
        assertThat(changed.text())
                .isEqualTo("{\"version\":\"2026-01-01T00:00:01.000Z\",\"deploymentId\":\"deployment-2\"}");
        assertThat(app("/a/b").mem()).isEqualTo(64);
        assertThat(put("/v2/apps/a/b?partialUpdate=false", "{'cmd':'sleep 2'}").status())
                .isEqualTo(200);
        assertThat(app("/a/b").mem()).isEqualTo(128);
        assertThat(scheduler.calls)
                .contains("updateApps PUT_WHOLE [force=false, dryRun=false, request=null]")
                .contains("updateApps PUT_PARTIAL [force=false, dryRun=false, request=null]");
    }

    @Test
    void pausesOneInstance() {
        post("/v2/apps", "{'id':'/a/b','cmd':'sleep 1'}");
        assertThat(post("/v2/apps/a/b/pause?index=1", "").text()).isEqualTo("{\"paused\":true,\"changed\":true}");
        assertThat(post("/v2/apps//a/b/resume?index=1", "").status()).isEqualTo(200);
        assertThat(scheduler.calls).contains("pause /a/b 1 true", "pause /a/b 1 false");
        assertThat(post("/v2/apps/a/b/pause", "").text()).contains("The index of the instance is ''");
        assertThat(post("/v2/apps/no/pause?index=0", "").status()).isEqualTo(404);
        assertThat(post("/v2/apps/pause", "").status())
                .as("an app of this name")
                .isEqualTo(405);
        assertThat(put("/v2/apps/c/pause", "{'cmd':'sleep 1'}").status())
                .as("an app of this name")
                .isEqualTo(201);
    }

    @Test
    void passesTheIdempotencyKey() {
        for (String body : new String[] {"{}", "{}", "{\"cpus\":1}"}) {
            call(HttpRequest.of(
                    "PUT",
                    "/v2/apps/a?force=true",
                    Headers.of("Idempotency-Key", " k1 "),
                    body.getBytes(StandardCharsets.UTF_8)));
        }
        assertThat(scheduler.calls).hasSize(3).allMatch(call -> call.contains("request=Request[key=k1, digest="));
        assertThat(scheduler.calls.get(1)).isEqualTo(scheduler.calls.get(0));
        assertThat(scheduler.calls.get(2)).isNotEqualTo(scheduler.calls.get(0));
        assertThat(call(HttpRequest.of(
                                "DELETE", "/v2/apps/a", Headers.of("Idempotency-Key", "k".repeat(200)), new byte[0]))
                        .text())
                .contains("200 characters, expected 128 at most");
    }

    @Test
    void restoresAnEarlierVersion() {
        post("/v2/apps", "{'id':'/a','cmd':'sleep 1'}");
        put("/v2/apps/a", "{'cmd':'sleep 2'}");
        JsonNode versions = body(get("/v2/apps/a/versions"));
        assertThat(versions).hasToString("{\"versions\":[\"2026-01-01T00:00:01.000Z\",\"2026-01-01T00:00:00.000Z\"]}");
        JsonNode first = body(get("/v2/apps/a/versions/2026-01-01T00:00:00.000Z"));
        assertThat(first.get("cmd").asText()).isEqualTo("sleep 1");
        assertThat(put("/v2/apps/a", "{'version':'2026-01-01T00:00:00.000Z'}").status())
                .isEqualTo(200);
        assertThat(app("/a").cmd()).isEqualTo("sleep 1");
        HttpResponse.Full missing = get("/v2/apps/a/versions/2020-01-01T00:00:00.000Z");
        assertThat(missing.status()).isEqualTo(404);
        assertThat(missing.text())
                .isEqualTo("{\"message\":\"App '/a' does not exist in version 2020-01-01T00:00:00.000Z\"}");
        assertThat(get("/v2/apps/a/versions/yesterday").status()).isEqualTo(422);
    }

    @Test
    void patchesOnlyWhatExists() {
        HttpResponse.Full missing = send("PATCH", "/v2/apps/a", "{'instances':1}");
        assertThat(missing.status()).isEqualTo(404);
        assertThat(missing.text()).isEqualTo("{\"message\":\"App '/a' does not exist\"}");
        assertThat(send("PATCH", "/v2/apps", "[{'id':'/a','instances':1}]").status())
                .isEqualTo(404);
        post("/v2/apps", "{'id':'/a','cmd':'sleep 1'}");
        assertThat(send("PATCH", "/v2/apps", "[{'id':'/a','instances':5}]").status())
                .isEqualTo(200);
        assertThat(app("/a").instances()).isEqualTo(5);
    }

    @Test
    void deletesWithForceByDefault() {
        post("/v2/apps", "{'id':'/a','cmd':'sleep 1'}");
        assertThat(send("DELETE", "/v2/apps/a?wipe=true", "").status()).isEqualTo(200);
        assertThat(send("DELETE", "/v2/apps/a?force=false", "").status()).isEqualTo(404);
        assertThat(scheduler.calls)
                .contains(
                        "deleteApp wipe=true [force=true, dryRun=false, request=null]",
                        "deleteApp wipe=false [force=false, dryRun=false, request=null]");
    }

    @Test
    void onlyPlansForADryRun() {
        HttpResponse.Full response = post("/v2/apps?dryRun=true", "{'id':'/a','cmd':'sleep 1'}");
        assertThat(response.status()).isEqualTo(200);
        assertThat(response.text())
                .isEqualTo("{\"steps\":[{\"actions\":[{\"action\":\"ScaleApplication\",\"app\":\"/a\"}]}]}");
        assertThat(scheduler.root.allApps()).isEmpty();
        assertThat(put("/v2/groups?dryRun=true", "{'id':'/g','apps':[{'id':'a','cmd':'sleep 1'}]}")
                        .text())
                .startsWith("{\"steps\":");
    }

    @Test
    void warnsOfAVipThatIsTaken() {
        String app = "{'id':'%s','cmd':'sleep 1','portDefinitions':[{'port':0,'labels':{'VIP_0':'%s'}}]}";
        assertThat(all(post("/v2/apps", app.formatted("/shop/a", "/bank/ledger:80")), "X-Slipway-Warning"))
                .isEmpty();
        assertThat(all(post("/v2/apps", app.formatted("/shop/b", "/bank/ledger:81")), "X-Slipway-Warning"))
                .isEmpty();
        assertThat(all(post("/v2/apps", app.formatted("/bank/ledger", "BankLedger:80")), "X-Slipway-Warning"))
                .singleElement()
                .asString()
                .startsWith("the VIP BankLedger:80 of /bank/ledger is also used by /shop/a");
    }

    @Test
    void warnsOfUnknownFieldsMissingDependenciesAndSharedPorts() {
        post("/v2/apps", "{'id':'/other','cmd':'sleep 1','portDefinitions':[{'port':10001}]}");
        HttpResponse.Full response = post(
                "/v2/apps",
                "{'id':'/a','cmd':'sleep 1','instanses':3,'dependencies':['/nowhere'],"
                        + "'portDefinitions':[{'port':10001}]}");
        assertThat(response.status()).isEqualTo(201);
        assertThat(all(response, "X-Slipway-Warning"))
                .containsExactly(
                        "unknown field /instanses is ignored; did you mean 'instances'?",
                        "/a depends on /nowhere, which does not exist; deploy that first, or correct the id",
                        "service port 10001 of /a is also used by /other");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{'id'} | 400 | {'message':'Invalid JSON','details':'line 1, column 6: expected a colon",
                "'' | 400 | {'message':'Invalid JSON','details':'No content",
                "{'id':'/a','cmd':5} | 422 | {'message':'Invalid JSON','details':[{'path':'/cmd',"
                        + "'errors':['error.expected.jsstring'],'hints':['got 5, expected text",
                "{'id':'/A','cmd':'x y'} | 422 | {'message':'Object is not valid','details':[{'path':'/id',"
                        + "'errors':['must fully match regular expression",
                "{'id':'/a'} | 422 | {'message':'Object is not valid','details':[{'path':'/','errors':["
                        + "'AppDefinition must either contain one of 'cmd' or 'args', and/or a 'container'.']}]}",
                "[] | 422 | {'message':'Invalid"
                        + " JSON','details':[{'path':'/','errors':['error.expected.jsobject'],'hints':['got a list"
            })
    void rejectsInvalidDefinitions(String body, int status, String start) {
        HttpResponse.Full response = post("/v2/apps", body);
        assertThat(response.status()).isEqualTo(status);
        assertThat(response.text().replace('"', '\'')).startsWith(start);
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '~',
            delimiter = '|',
            value = {
                "'container':{'type':'MESOS','volumes':[{'containerPath':'x','mode':'RW','persistent':{'size':1,'profileName':'fast'}}]}"
                        + " | /container/volumes(0)/persistent/profileName | no storage plugins",
                "'container':{'volumes':[]} | /container/docker | use MESOS",
                "'networks':[{'name':'a'},{'name':'b'}] | /networks | can join one network",
                "'container':{'type':'MESOS','volumes':[{'containerPath':'x','hostPath':'y','mode':'RW'}]} "
                        + "| /container/volumes(0)/hostPath | works in its sandbox",
                "'secrets':{'a':{'source':'b'}},'env':{'A.B':{'secret':'a'}} | /env/A.B | letters, digits and _",
                "'secrets':{'a':{'source':'b'}},'container':{'type':'MESOS','volumes':[{'containerPath':'/x','secret':'a'}]}"
                        + " | /container/volumes(0)/containerPath | must be in the sandbox",
                "'executor':'/x' | /executor | only the command executor"
            })
    void rejectsUnsupportedFields(String field, String path, String words) {
        HttpResponse.Full response = post("/v2/apps", "{'id':'/a','cmd':'sleep 1'," + field + "}");
        assertThat(response.status()).isEqualTo(422);
        assertThat(response.text()).contains("\"path\":\"" + path + "\"").contains(words);
        HttpResponse.Full inGroup = put("/v2/groups/g", "{'apps':[{'id':'a','cmd':'sleep 1'," + field + "}]}");
        assertThat(inGroup.text()).contains("\"path\":\"/apps(0)" + path + "\"");
    }

    @Test
    void warnsOfFieldsWithoutEffect() {
        HttpResponse.Full response = post(
                "/v2/apps",
                "{'id':'/a','cmd':'sleep 1','tty':false,'tty':true,"
                        + "'readinessChecks':[],'container':{'type':'MESOS','linuxInfo':{'ipcInfo':{'shmSize':16}}}}");
        assertThat(all(response, "X-Slipway-Warning"))
                .containsExactly(
                        "/tty is given twice in line 1; the last one counts",
                        "/container/linuxInfo of /a has no effect on a task without an image");
    }

    @Test
    void listsAppsByFilterAndWithEmbeds() {
        post("/v2/apps", "{'id':'/a','cmd':'sleep 1','labels':{'tier':'web'}}");
        post("/v2/apps", "{'id':'/g/b','cmd':'serve','labels':{'tier':'db'}}");
        scheduler.tasks.add(task("/a", "a.instance-1._app.1", "TASK_RUNNING", true));
        scheduler.failures.put(PathId.absolute("/a"), failure());
        assertThat(ids(get("/v2/apps"))).containsExactly("/a", "/g/b");
        assertThat(ids(get("/v2/apps?cmd=SLEEP"))).containsExactly("/a");
        assertThat(ids(get("/v2/apps?id=g"))).containsExactly("/g/b");
        assertThat(ids(get("/v2/apps?label=tier==db"))).containsExactly("/g/b");
        assertThat(get("/v2/apps?label=tier==").status()).isEqualTo(422);
        JsonNode plain = body(get("/v2/apps")).get("apps").get(0);
        assertThat(plain.get("tasksHealthy").asInt()).isEqualTo(1);
        assertThat(plain.has("deployments")).isTrue();
        assertThat(plain.has("tasks")).isFalse();
        JsonNode rich = body(get(
                        "/v2/apps?embed=apps.tasks&embed=apps.lastTaskFailure&embed=apps.taskStats&embed=readiness"))
                .get("apps")
                .get(0);
        assertThat(rich.get("tasks").get(0).get("id").asText()).isEqualTo("a.instance-1._app.1");
        assertThat(rich.get("lastTaskFailure").get("exitCode").asInt()).isEqualTo(3);
        assertThat(rich.get("readinessCheckResults").get(0).get("ready").asBoolean())
                .isTrue();
        assertThat(rich.get("taskStats")
                        .get("totalSummary")
                        .get("stats")
                        .get("counts")
                        .get("running")
                        .asInt())
                .isEqualTo(1);
        assertThat(body(get("/v2/apps/*")).get("*")).hasSize(2);
        assertThat(body(get("/v2/apps/g/*")).get("*")).hasSize(1);
        assertThat(get("/v2/apps/nope/*").status()).isEqualTo(404);
    }

    @Test
    void showsOneAppWithEverything() {
        post("/v2/apps", "{'id':'/a','cmd':'sleep 1'}");
        scheduler.tasks.add(task("/a", "a.instance-1._app.1", "TASK_RUNNING", false));
        JsonNode app = body(get("/v2/apps/a")).get("app");
        assertThat(app.get("tasksUnhealthy").asInt()).isEqualTo(1);
        assertThat(app.get("tasks").get(0))
                .hasToString("{\"appId\":\"/a\",\"healthCheckResults\":[{\"alive\":false,"
                        + "\"consecutiveFailures\":2,\"lastFailure\":\"2026-01-01T00:00:00.000Z\","
                        + "\"lastFailureCause\":\"refused\",\"instanceId\":\"a.instance-1\"}],\"host\":\"127.0.0.2\","
                        + "\"id\":\"a.instance-1._app.1\",\"ipAddresses\":[{\"ipAddress\":\"127.0.0.2\",\"protocol\":"
                        + "\"IPv4\"}],\"ports\":[31000],\"servicePorts\":[10000],\"slaveId\":\"agent-1\",\"state\":"
                        + "\"TASK_RUNNING\",\"stagedAt\":\"2026-01-01T00:00:00.000Z\",\"startedAt\":"
                        + "\"2026-01-01T00:00:00.000Z\",\"version\":\"2026-01-01T00:00:00.000Z\","
                        + "\"configVersion\":\"2026-01-01T00:00:00.000Z\",\"role\":\"*\","
                        + "\"instanceIndex\":0,\"statusMessage\":\"serving\"}");
        HttpRequest python = HttpRequest.get("/v2/apps/a/tasks")
                .withHeaders(Headers.of("User-Agent", "python-requests/2.31", "Accept", "application/json"));
        assertThat(call(python).text())
                .as("marathon-python fails on unknown fields")
                .contains("TASK_RUNNING")
                .doesNotContain("instanceIndex", "statusMessage", "configVersion");
        assertThat(get("/v2/apps/none").text()).isEqualTo("{\"message\":\"App '/none' does not exist\"}");
        HttpResponse.Full head = send("HEAD", "/v2/apps/a", "");
        assertThat(head.status()).isEqualTo(200);
        assertThat(head.body()).isEmpty();
    }

    @Test
    void killsTasks() {
        post("/v2/apps", "{'id':'/a','cmd':'sleep 1'}");
        scheduler.tasks.add(task("/a", "a.instance-1._app.1", "TASK_RUNNING", true));
        scheduler.tasks.add(task("/a", "a.instance-2._app.1", "TASK_STAGING", true));
        assertThat(body(send("DELETE", "/v2/apps/a/tasks?host=127.0.0.2", "")).get("tasks"))
                .hasSize(2);
        assertThat(body(send("DELETE", "/v2/apps/a/tasks?host=elsewhere", "")).get("tasks"))
                .isEmpty();
        assertThat(body(send("DELETE", "/v2/apps/a/tasks/a.instance-1._app.1", ""))
                        .get("task")
                        .get("id")
                        .asText())
                .isEqualTo("a.instance-1._app.1");
        assertThat(send("DELETE", "/v2/apps/a/tasks/a.instance-9._app.1", "").text())
                .isEqualTo("{\"message\":\"Task 'a.instance-9._app.1' does not exist\"}");
        HttpResponse.Full both = send("DELETE", "/v2/apps/a/tasks?scale=true&wipe=true", "");
        assertThat(both.status()).isEqualTo(400);
        assertThat(both.text()).isEqualTo("{\"message\":\"You cannot use scale and wipe at the same time.\"}");
        HttpResponse.Full scaled =
                post("/v2/tasks/delete?scale=true", "{'ids':['a.instance-1._app.1','a.instance-7._app.1']}");
        assertThat(scaled.headers().first("Marathon-Deployment-Id")).isPresent();
        assertThat(post("/v2/tasks/delete", "{'ids':['nonsense']}").status()).isEqualTo(400);
        assertThat(post("/v2/tasks/delete", "{'ids':['a.5ad7cd0e-old-style']}").status())
                .isEqualTo(200);
        assertThat(post("/v2/tasks/delete", "{}").status()).isEqualTo(422);
        assertThat(body(get("/v2/tasks?status=staging")).get("tasks")).hasSize(1);
        assertThat(body(get("/v2/tasks?status[]=running&status[]=staging")).get("tasks"))
                .hasSize(2);
    }

    @Test
    void listsTasksAsTextForBridges() {
        post("/v2/apps", "{'id':'/g/a','cmd':'sleep 1','portDefinitions':[{'port':10000}]}");
        scheduler.tasks.add(task("/g/a", "g_a.instance-1._app.1", "TASK_RUNNING", true));
        HttpRequest request = HttpRequest.of("GET", "/v2/tasks", Headers.of("Accept", "text/plain"), new byte[0]);
        assertThat(call(request).text()).isEqualTo("g_a\t10000\t127.0.0.2:31000\t\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/v2/apps/restart", "/v2/apps/tasks", "/v2/apps/versions"})
    void treatsRouteNamesWithoutAnIdAsIds(String path) {
        assertThat(get(path).status()).isEqualTo(404);
        assertThat(get(path).text()).startsWith("{\"message\":\"App '/");
    }

    private static Task task(String app, String id, String state, boolean alive) {
        Instant at = Instant.parse("2026-01-01T00:00:00Z");
        Health health = alive
                ? new Health(true, 0, at, at, null, null, "a.instance-1")
                : new Health(false, 2, null, null, at, "refused", "a.instance-1");
        return new Task(
                id,
                PathId.absolute(app),
                "127.0.0.2",
                state,
                "*",
                List.of(31000),
                List.of(10000),
                List.of(new Task.IpAddress("127.0.0.2", "IPv4")),
                "agent-1",
                at,
                at,
                at,
                at,
                List.of(health),
                List.of(),
                null,
                null,
                0,
                "serving",
                List.of(),
                false,
                null,
                null,
                "");
    }

    private static TaskFailure failure() {
        Instant at = Instant.parse("2026-01-01T00:00:00Z");
        return new TaskFailure(
                PathId.absolute("/a"),
                "a.instance-0._app.1",
                "TASK_FAILED",
                "exited with 3",
                "127.0.0.2",
                at,
                at,
                "agent-1",
                "REASON_COMMAND_EXECUTOR_FAILED",
                3);
    }

    private List<String> ids(HttpResponse.Full response) {
        return body(response).get("apps").findValuesAsText("id").stream()
                .filter(id -> id.startsWith("/"))
                .toList();
    }

    private static List<String> all(HttpResponse.Full response, String name) {
        List<String> values = new java.util.ArrayList<>();
        response.headers().forEach((key, value) -> {
            if (key.equals(name)) {
                values.add(value);
            }
        });
        return values;
    }

    @Test
    void warnsWhenAServiceNameBelongsToAnotherApp() {
        String named = "{'id':'/%s/shop','cmd':'sleep 1','labels':{'DCOS_SERVICE_NAME':'shop',"
                + "'DCOS_SERVICE_SCHEME':'http','DCOS_SERVICE_PORT_INDEX':'0'}}";
        assertThat(post("/v2/apps", named.formatted("a")).headers().first("X-Slipway-Warning"))
                .isEmpty();
        assertThat(post("/v2/apps", named.formatted("b")).headers().first("X-Slipway-Warning"))
                .hasValueSatisfying(warning -> assertThat(warning).contains("belongs to /a/shop"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "'/data/','persistent':{'size':1} | 201 |",
                "'/','persistent':{'size':1} | 422 | expected a folder below /",
                "'/a/../b','persistent':{'size':1} | 422 | expected a folder below /",
                "'/a/','persistent':{'size':1}},{'containerPath':'/a','persistent':{'size':1} | 422 | different",
                "'d','persistent':{'size':1}},{'containerPath':'/a','hostPath':'d' | 201 |",
                "'/a','hostPath':'/srv' | 201 |",
                "'/a','hostPath':'db-data' | 201 | new, empty folder",
                "'/a','hostPath':'./proxy/nginx.conf' | 201 | 'files' for a file",
                "'/a','external':{'provider':'dvdi','name':'v'} | 201 | no option dvdi/driver",
                "'/a','external':{'provider':'dvdi','name':'v','size':1} | 201 | size, which is ignored",
                "'/a','external':{'provider':'dvdi','name':'v','options':{'dvdi/driver':'local'}} | 201 |"
            })
    void refusesOrWarnsAboutVolumesThatWouldSurprise(String volume, int status, String words) {
        HttpResponse.Full response = post(
                "/v2/apps",
                "{'id':'/a','container':{'docker':{'image':'x'},'volumes':[{'containerPath':" + volume + "}]}}");
        assertThat(response.status()).as(response.text()).isEqualTo(status);
        List<String> warnings = response.headers().all("X-Slipway-Warning");
        assertThat(status == 201 ? warnings.toString() : response.text()).contains(words == null ? "[]" : words);
    }

    @Test
    void warnsOfADockerParameterThatNoAgentKnows() {
        var response = post(
                "/v2/apps",
                "{'id':'/a','container':{'docker':{'image':'x'," + "'parameters':[{'key':'restart','value':'no'}]}}}");
        assertThat(response.status()).isEqualTo(201);
        assertThat(response.headers().all("X-Slipway-Warning").toString()).contains("will fail", "'restart'");
    }
}
