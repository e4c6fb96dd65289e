package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.slipway.testing.Ports;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code dcos task} and {@code dcos node} ask for, with a master and an agent in processes of their own. */
@SystemTest
class TaskOutputSystemTest {
    private static final Duration SOON = Duration.ofMinutes(1);
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @TempDir
    static Path folder;

    private static RoleProcess master;
    private static RoleProcess agent;
    private static Slipway slipway;
    private static String task;
    private static String agentId;
    private static String container;

    @BeforeAll
    static void up() {
        int port = Ports.free();
        slipway = Slipway.at("http://127.0.0.1:" + port);
        master = new RoleProcess(
                "master",
                folder,
                "master",
                Map.of("port", "" + port, "join-token", MasterFleet.TOKEN, "allow-origin", "http://tools.test"));
        agent = new RoleProcess(
                "agent",
                folder,
                "agent",
                Map.of("port", "" + Ports.free(), "masters", slipway.url(), "join-token", MasterFleet.TOKEN));
        master.start();
        agent.start();
        slipway.send(
                "POST",
                "/v2/apps",
                "{\"id\":\"talker\",\"cpus\":0.1,\"mem\":64,\"cmd\":\"seq 30000; echo größe; exec sleep 1000\"}");
        JsonNode running = slipway.awaitRunning("talker", 1, SOON).get(0);
        task = running.path("id").asText();
        agentId = running.path("slaveId").asText();
        container = slipway.json("/mesos/tasks")
                .findValue("container_id")
                .path("value")
                .asText();
    }

    @AfterAll
    static void down() {
        agent.close();
        master.close();
        TaskProcesses.endAllBelow(folder);
    }

    private static HttpRequest.Builder request(String path, String... headers) {
        return HttpRequest.newBuilder(URI.create(slipway.url() + path))
                .headers(headers)
                .timeout(SOON);
    }

    private static String id(String session) {
        return "'container_id':{'value':'" + session + "','parent':{'value':'" + container + "'}}";
    }

    private static HttpResponse<InputStream> launch(String session, String shell) throws Exception {
        return launch(session, "", shell);
    }

    private static HttpResponse<InputStream> launch(String session, String user, String shell) throws Exception {
        String call = "{'type':'LAUNCH_NESTED_CONTAINER_SESSION','launch_nested_container_session':{" + id(session)
                + ",'command':{'user':'" + user + "','shell':false,'value':'sh','arguments':['sh','-c','" + shell
                + "']}}}";
        return HTTP.send(
                request(
                                "/slave/" + agentId + "/api/v1",
                                "Content-Type",
                                "application/json",
                                "Accept",
                                "application/recordio",
                                "Message-Accept",
                                "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString(call.replace('\'', '"')))
                        .build(),
                HttpResponse.BodyHandlers.ofInputStream());
    }

    /** The next output; null at the end. */
    private static String next(InputStream records) throws IOException {
        int length = 0;
        for (int digit = records.read(); digit != '\n'; digit = records.read()) {
            if (digit < 0) {
                return null;
            }
            length = length * 10 + digit - '0';
        }
        JsonNode data = JSON.readTree(records.readNBytes(length)).path("data");
        return data.isMissingNode()
                ? next(records)
                : new String(data.path("data").binaryValue(), StandardCharsets.UTF_8);
    }

    private static void send(OutputStream stream, String input) throws IOException {
        String record =
                ("{'type':'ATTACH_CONTAINER_INPUT','attach_container_input':{" + input + "}}").replace('\'', '"');
        stream.write((record.length() + "\n" + record).getBytes(StandardCharsets.UTF_8));
        stream.flush();
    }

    private static String stdin(String text) {
        return "'type':'PROCESS_IO','process_io':{'type':'DATA','data':{'type':'STDIN','data':'"
                + Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8)) + "'}}";
    }

    @Test
    void aSessionAnswersItsInputWhileThatIsStillOpen() throws Exception {
        InputStream output = launch("shell", "while read line; do echo got $line; done; exit 3")
                .body();
        HttpURLConnection input = (HttpURLConnection) URI.create(slipway.url() + "/agent/" + agentId + "/api/v1")
                .toURL()
                .openConnection();
        input.setDoOutput(true);
        input.setChunkedStreamingMode(0);
        input.setRequestProperty("Content-Type", "application/recordio");
        try (OutputStream keys = input.getOutputStream()) {
            send(keys, "'type':'CONTAINER_ID'," + id("shell"));
            for (String line : List.of("one\n", "two\n")) {
                send(keys, stdin(line));
                assertThat(next(output)).isEqualTo("got " + line);
            }
            send(keys, stdin(""));
        }
        assertThat(input.getResponseCode()).isEqualTo(200);
        assertThat(next(output)).isNull();
        String wait = "{'type':'WAIT_CONTAINER','wait_container':{" + id("shell") + "}}";
        assertThat(slipway.send("POST", "/agent/" + agentId + "/api/v1", wait.replace('\'', '"'))
                        .body())
                .contains("\"exit_status\":768");
    }

    @Test
    void onlyTheCallForOperatorsChoosesTheUser() throws Exception {
        String expected =
                System.getProperty("user.name").equals("root") ? "nobody\n" : "only an agent that runs as root";
        assertThat(next(launch("other", "nobody", "id -un").body())).contains(expected);
        assertThat(launch("option", "--help", "id").statusCode()).isEqualTo(400);

        HttpResponse<String> refused = slipway.send(
                "POST", "/agent/" + agentId + "/exec?task=" + task, "{\"command\":[\"id\"],\"user\":\"root\"}");
        assertThat(refused.statusCode()).isEqualTo(400);
        assertThat(refused.body()).contains("only operators can choose it");
    }

    @Test
    void allOfALongOutputArrives() throws Exception {
        InputStream output = launch("long", "head -c 20000000 /dev/zero").body();
        long length = 0;
        for (String piece = next(output); piece != null; piece = next(output)) {
            length += piece.length();
        }
        assertThat(length).isEqualTo(20_000_000);
        assertThat(launch("long", "true").statusCode()).as("the same id").isEqualTo(400);
    }

    @Test
    void logsAreReadByLinesAndFollowed() throws Exception {
        String log = "/system/v1/logs/v2/task/" + task + "/file/stdout?cursor=END&skip=-";
        Slipway.await("the output", SOON, () -> slipway.get(log + 2).body().equals("30000\ngröße\n") ? true : null);
        assertThat(slipway.get(log + 25000).body().lines()).hasSize(25000).startsWith("5002");
        try (Stream<String> events = HTTP.send(
                        request(log + 1, "Accept", "text/event-stream").build(), HttpResponse.BodyHandlers.ofLines())
                .body()) {
            Iterator<String> messages =
                    events.filter(line -> line.startsWith("data: ")).iterator();
            assertThat(messages.next()).contains("\"MESSAGE\":\"größe\"");
            assertThat(next(launch("append", "echo later >>stdout").body())).isNull();
            assertThat(messages.next()).contains("later");
        }
        assertThat(slipway.get(log.replace("stdout", "none") + 1).statusCode()).isEqualTo(404);
        assertThat(slipway.get("/system/v1/agent/" + agentId + "/logs/v2/component?skip=-1000")
                        .body())
                .contains("agent ready at");
        assertThat(slipway.get("/system/v1/leader/mesos/logs/v2/component/dcos-mesos-master.service?skip=-1000")
                        .body())
                .contains("subscribed");
    }

    @Test
    void nodesAndTasksHaveMetricsAndFiles() {
        String metrics = "/system/v1/agent/" + agentId + "/metrics/v0/";
        assertThat(slipway.json(metrics + "node").findValuesAsText("name"))
                .contains("cpu.total", "memory.free", "filesystem.capacity.used");
        assertThat(slipway.json(metrics + "containers/" + container).toString())
                .contains(
                        "\"mem.limit_bytes\",\"value\":67108864",
                        "mem.file_bytes",
                        "disk.limit_bytes",
                        "cpus.throttled_time_secs")
                .containsPattern("disk.used_bytes\",\"value\":[1-9]");
        assertThat(slipway.get("/agent/" + agentId + "/files/debug").body()).contains("/runs/" + container);
        assertThat(slipway.json("/mesos/files/read?path=/master/log&offset=-1")
                        .path("offset")
                        .asLong())
                .isPositive();
        logVerbosely(Duration.ofMinutes(5));
        Supplier<String> level = () -> slipway.send("POST", "/mesos/api/v1", "{\"type\":\"GET_LOGGING_LEVEL\"}")
                .body();
        assertThat(level.get()).contains("\"level\":1");
        logVerbosely(Duration.ofSeconds(3));
        Slipway.await("the usual level", SOON, () -> level.get().contains("\"level\":0") ? true : null);
    }

    private static void logVerbosely(Duration time) {
        String call = "{'type':'SET_LOGGING_LEVEL','set_logging_level':{'level':1,'duration':{'nanoseconds':"
                + time.toNanos() + "}}}";
        slipway.send("POST", "/mesos/api/v1", call.replace('\'', '"'));
    }

    @Test
    void onlyATaskWithATerminalCanBeAttachedTo() {
        String call = "{'type':'ATTACH_CONTAINER_OUTPUT','attach_container_output':{'container_id':{'value':'"
                + container + "'}}}";
        HttpResponse<String> refused = slipway.send("POST", "/agent/" + agentId + "/api/v1", call.replace('\'', '"'));

        assertThat(refused.statusCode()).isEqualTo(400);
        assertThat(refused.body()).contains("has no terminal", "slipway app log --follow");
    }

    private static void awaitAddress(String name, String expected) {
        Slipway.await(
                name + " to be '" + expected + "'",
                SOON,
                () -> slipway.json("/mesos_dns/v1/hosts/" + name)
                                .at("/0/ip")
                                .asText()
                                .equals(expected)
                        ? true
                        : null);
    }

    @Test
    void nodesAndTasksHaveNamesWhileTheyAreHealthy() throws IOException {
        Path well = Files.createFile(folder.resolve("well"));
        slipway.send(
                "POST",
                "/v2/apps",
                ("{'id':'shop/web','cpus':0.1,'mem':32,'cmd':'sleep 1000','portDefinitions':[{'name':'api'}],'healthChecks':"
                                + "[{'protocol':'COMMAND','command':{'value':'test -e " + well
                                + "'},'delaySeconds':0,'intervalSeconds':2,'timeoutSeconds':20,"
                                + "'gracePeriodSeconds':0,'maxConsecutiveFailures':0}]}")
                        .replace('\'', '"'));
        JsonNode web = slipway.awaitRunning("shop/web", 1, SOON).get(0);
        awaitAddress("master.mesos", "127.0.0.1");
        awaitAddress("web.shop.marathon.mesos", "127.0.0.1");
        assertThat(slipway.json("/mesos_dns/v1/services/_api._web-shop._tcp.marathon.mesos")
                        .at("/0/port")
                        .asText())
                .isEqualTo(web.at("/ports/0").asText());
        assertThat(slipway.json("/net/v1/nodes").findValuesAsText("private_ip")).contains("127.0.0.1");
        assertThat(slipway.json("/net/v1/nodes").at("/0/public_ips/0").asText()).isEqualTo("127.0.0.1");
        assertThat(slipway.send("POST", "/api/v1/operator", "{\"type\":\"GET_HEALTH\"}")
                        .body())
                .contains("\"healthy\":true");
        assertThat(slipway.json("/exhibitor/exhibitor/v1/cluster/status")
                        .at("/0/isLeader")
                        .asBoolean())
                .isTrue();

        Files.delete(well);
        awaitAddress("web-shop.marathon.mesos", "");
        Files.createFile(well);
        awaitAddress("web-shop.marathon.mesos", "127.0.0.1");
        slipway.send("DELETE", "/v2/apps/shop/web", "");
        awaitAddress("web-shop.marathon.mesos", "");
    }

    @Test
    void aSupportArchiveIsCollectedDownloadedAndDeleted() throws Exception {
        String bundles = "/system/health/v1/diagnostics";
        slipway.send(
                "POST",
                "/v2/apps",
                "{'id':'idle','cmd':'true','instances':0,'env':{'PASSWORD':'planted-secret'}}".replace('\'', '"'));
        assertThat(slipway.send("PUT", bundles + "/b-1", "").body()).contains("\"id\":\"b-1\"", "InProgress");
        Slipway.await(
                "the archive",
                SOON,
                () -> slipway.json(bundles).at("/0/status").asText().equals("Done") ? true : null);
        Path file = HTTP.send(
                        request(bundles + "/b-1/file", "Accept", "*/*").build(),
                        HttpResponse.BodyHandlers.ofFile(folder.resolve("b.zip")))
                .body();

        try (FileSystem zip = FileSystems.newFileSystem(file)) {
            assertThat(Files.readString(zip.getPath("README.txt"))).contains("nothing is missing");
            assertThat(Files.readString(zip.getPath("cluster/apps.json")))
                    .contains("/idle")
                    .doesNotContain("planted-secret");
            assertThat(Files.readString(zip.getPath("agents/127.0.0.1-" + agentId + "/log.txt")))
                    .contains("agent ready at");
        }
        assertThat(slipway.send("PUT", bundles + "/b-1", "").statusCode()).isEqualTo(409);
        assertThat(slipway.send("PUT", bundles + "/.b", "").statusCode()).isEqualTo(400);
        assertThat(slipway.send("DELETE", bundles + "/b-1", "").statusCode()).isEqualTo(200);
        assertThat(slipway.get(bundles + "/b-1/file").statusCode()).isEqualTo(404);
    }

    @Test
    void anAllowedSiteLetsTheOnlyMasterAbdicate() throws Exception {
        HttpResponse<String> response = HTTP.send(
                request("/v2/leader", "Origin", "http://tools.test").DELETE().build(),
                HttpResponse.BodyHandlers.ofString());
        assertThat(response.body()).contains("Leadership abdicated");
        assertThat(response.headers().allValues("Access-Control-Allow-Origin")).containsExactly("http://tools.test");
        slipway.send("POST", "/v2/apps", "{\"id\":\"later\",\"cpus\":0.1,\"mem\":32,\"cmd\":\"sleep 1000\"}");
        slipway.awaitRunning("later", 1, SOON);
        assertThat(slipway.running("talker").get(0).path("id").asText()).isEqualTo(task);
    }
}
