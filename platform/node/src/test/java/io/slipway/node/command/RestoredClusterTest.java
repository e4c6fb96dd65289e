package io.slipway.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.http.NetworkTransport;
import io.slipway.json.Json;
import io.slipway.node.agent.AgentNode;
import io.slipway.node.master.Components;
import io.slipway.node.master.MasterNode;
import io.slipway.node.settings.AgentSettings;
import io.slipway.node.settings.MasterSettings;
import io.slipway.runtime.config.Source;
import io.slipway.runtime.lifecycle.Closers;
import io.slipway.runtime.time.Clock;
import io.slipway.runtime.time.Retry;
import io.slipway.settings.Role;
import io.slipway.testing.Ports;
import io.slipway.testing.SlowTest;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** A master is lost and restored from an old backup, while agents in this process run real tasks. */
@SlowTest
class RestoredClusterTest {
    private static final String TOKEN = "0123456789abcdef";
    private static final String SLEEPS = "'cmd':'exec sleep 600','cpus':0.1,'mem':32";
    private static final String VOLUME =
            ",'container':{'type':'MESOS','volumes':[{'containerPath':'data','mode':'RW','persistent':{'size':10}}]}";
    private static final Duration LIMIT = Duration.ofMinutes(2);

    @TempDir
    private Path folder;

    private Duration agentAhead = Duration.ZERO;
    private final Closers closers = new Closers();
    private final Map<String, AutoCloseable> running = new TreeMap<>();
    private final int port = Ports.free();
    private final String door = "http://127.0.0.1:" + port;
    private final HttpTransport master = new NetworkTransport(URI.create(door), LIMIT, LIMIT);

    @BeforeEach
    void distribution() throws IOException {
        Files.createDirectories(folder.resolve("dist/universe"));
        String before =
                System.setProperty("slipway.dist", folder.resolve("dist").toString());
        closers.onClose("property", () -> System.getProperties().compute("slipway.dist", (key, now) -> before));
    }

    @AfterEach
    void stop() {
        running.forEach(closers::add);
        closers.close();
    }

    @Test
    void agentsRefuseAnEmptyMasterAndARestoredOneAdoptsTheirTasks() throws Exception {
        startMaster("first");
        String agent = startAgent("127.0.0.1", 31000);
        Path backup = Files.write(folder.resolve("backup"), deployAndBackUp());
        startAgent("localhost", 31100);
        changeEverything();
        Map<String, List<String>> before = Map.of("web", tasks("web"), "db", tasks("db"), "pod", podTasks());
        String run = get("/v1/jobs/report/runs").path(0).path("id").asText();
        List<String> laterVolume = volumes("later");
        assertThat(laterVolume).hasSize(1);

        startMaster("empty");
        await(() -> new NetworkTransport(URI.create(agent), LIMIT, LIMIT)
                .send(HttpRequest.get("/net/v1/endpoints"))
                .join()
                .text()
                .contains("has the state of another one"));
        assertThat(get("/mesos/slaves").path("slaves")).isEmpty();

        assertThat(new CommandLine(new RestoreCommand(Map.of()))
                        .execute(
                                backup.toString(),
                                "--config",
                                settings("restored").toString(),
                                "--agents",
                                "127.0.0.1,localhost,127.0.0.3"))
                .isZero();
        startMaster("restored");
        await(() -> get("/mesos/slaves").path("slaves").size() == 2);
        assertThat(master.send(HttpRequest.get("/net/v1/endpoints")).join().status())
                .as("outdated routes")
                .isEqualTo(503);
        startAgent("127.0.0.3", 31200);
        await(() -> master.send(HttpRequest.get("/net/v1/endpoints")).join().status() == 200);

        await(() -> get("/slipway/v1/problems").findValuesAsText("id").contains("app-undefined:/later"));
        send("POST", "/v2/apps", "{'id':'later'," + SLEEPS + VOLUME + "}");
        settle();
        assertThat(volumes("later")).isEqualTo(laterVolume);
        assertThat(Map.of("web", tasks("web"), "db", tasks("db"), "pod", podTasks()))
                .isEqualTo(before);
        assertThat(get("/v1/jobs/report/runs/" + run).path("status").asText()).isEqualTo("ACTIVE");
        assertThat(folder.resolve("restored/restore-report.txt"))
                .content()
                .contains("adopted: 5", "/later is not in the backup", "/web was changed", run + " was adopted")
                .doesNotContain("/db");
    }

    @Test
    void afterTheLossOfAllHostsThereIsOneCauseAndAppsEndSpread() throws Exception {
        startMaster("first");
        startAgent("127.0.0.1", 31000);
        send("PUT", "/slipway/v1/capacity/spread?automatic=false", "");
        send("POST", "/v2/apps", "{'id':'web','instances':2," + SLEEPS + "}");
        send("POST", "/v2/apps", "{'id':'db','instances':2," + SLEEPS + VOLUME + "}");
        settle();
        String lost = get("/mesos/slaves").at("/slaves/0/id").asText();
        Path backup = Files.write(
                folder.resolve("backup"), send("GET", "/system/v1/backup", "").body());
        running.remove("master").close();
        running.remove("127.0.0.1").close();

        String config = settings("restored").toString();
        assertThat(new CommandLine(new RestoreCommand(Map.of()))
                        .execute(backup.toString(), "--config", config, "--agents", "localhost"))
                .isZero();
        startMaster("restored");
        String gone = "{'type':'MARK_AGENT_GONE','mark_agent_gone':{'agent_id':{'value':'" + lost + "'}}}";
        await(() -> master.send(HttpRequest.json("POST", "/mesos/api/v1", gone.replace('\'', '"')))
                        .join()
                        .status()
                == 200);
        startAgent("localhost", 31100);
        await(() -> hosts("web").equals(List.of("localhost", "localhost")));
        startAgent("127.0.0.3", 31200);

        await(() -> hosts("web").equals(List.of("127.0.0.3", "localhost")));
        assertThat(get("/slipway/v1/problems?subject=volumes").at("/problems/0").toString())
                .contains(
                        "2 volumes",
                        "volume-lost:/db:data:0",
                        "volume-lost:/db:data:1",
                        "backup volume restore --lost");
    }

    private List<String> hosts(String app) {
        return get("/v2/apps/" + app + "/tasks")
                .path("tasks")
                .valueStream()
                .map(task -> task.path("host").asText())
                .sorted()
                .toList();
    }

    private byte[] deployAndBackUp() {
        send(
                "POST",
                "/v2/apps",
                "{'id':'web','instances':2," + SLEEPS
                        + ",'portDefinitions':[{'port':0,'protocol':'udp,tcp'},{'port':0}]}");
        send("POST", "/v2/apps", "{'id':'db'," + SLEEPS + VOLUME + "}");
        String container = "'exec':{'command':{'shell':'exec sleep 600'}},'resources':{'cpus':0.1,'mem':32}";
        send(
                "POST",
                "/v2/pods",
                "{'id':'/pod','containers':[{'name':'b'," + container + "},{'name':'a'," + container
                        + ",'endpoints':[{'name':'web','hostPort':0}]}]}");
        send("POST", "/v1/jobs", "{'id':'report','run':{'disk':0," + SLEEPS + "}}");
        settle();
        await(() -> get("/mesos/frameworks").toString().contains("metronome"));
        return send("GET", "/system/v1/backup", "").body();
    }

    /** New instances on a new agent, a new volume, a later task of a known instance, a new app and a run. */
    private void changeEverything() {
        List<String> volume = volumes("db");
        List<String> pod = podTasks();
        send("PUT", "/v2/apps/web", "{'constraints':[['hostname','IS','localhost']]}");
        send("DELETE", "/v2/apps/db/tasks?wipe=true", "");
        send(
                "DELETE",
                "/v2/pods/pod::instances/"
                        + get("/v2/pods/pod::status").at("/instances/0/id").asText(),
                "");
        send("POST", "/v2/apps", "{'id':'later'," + SLEEPS + VOLUME + "}");
        send("POST", "/v1/jobs/report/runs", "");
        await(() -> !volumes("db").equals(volume) && tasks("db").toString().contains("TASK_RUNNING"));
        await(() -> Collections.disjoint(podTasks(), pod)
                && get("/v2/pods/pod::status").path("status").asText().equals("STABLE"));
        await(() -> get("/v1/jobs/report/runs").toString().contains("ACTIVE"));
        settle();
    }

    private List<String> tasks(String app) {
        return get("/v2/apps/" + app + "/tasks")
                .path("tasks")
                .valueStream()
                .map(task -> ((ObjectNode) task)
                        .retain("id", "host", "ports", "state", "version", "localVolumes")
                        .toString())
                .sorted()
                .toList();
    }

    private List<String> podTasks() {
        return get("/v2/pods/pod::status")
                .at("/instances/0/containers")
                .valueStream()
                .map(task ->
                        ((ObjectNode) task).retain("containerId", "endpoints").toString())
                .toList();
    }

    private List<String> volumes(String app) {
        return get("/v2/apps/" + app + "/tasks").findValuesAsText("persistenceId");
    }

    private Path settings(String home) throws IOException {
        return Files.writeString(
                folder.resolve(home + ".conf"),
                "home = " + folder.resolve(home) + "\nport = " + port + "\njoin-token = " + TOKEN + "\n");
    }

    private void startMaster(String home) throws Exception {
        AutoCloseable before = running.remove("master");
        if (before != null) {
            before.close();
        }
        running.put(
                "master",
                MasterNode.start(
                        MasterSettings.of(Role.MASTER.read(List.of(Source.file(settings(home))))),
                        Clock.system(),
                        failure -> {}));
    }

    private String startAgent(String name, int ports) {
        Map<String, String> flags = Map.of(
                "home",
                folder.resolve(name).toString(),
                "hostname",
                name,
                "port",
                "0",
                "masters",
                door,
                "join-token",
                TOKEN,
                "host",
                name.equals("localhost") ? "127.0.0.1" : name,
                "resources",
                "cpus:2;mem:512;disk:500;ports:[" + ports + "-" + (ports + 99) + "]",
                "stop-tasks",
                "true",
                "control-groups",
                "false");
        AgentNode agent = AgentNode.start(
                AgentSettings.of(Role.AGENT.read(List.of(Source.flags(flags)))),
                new ClockAhead(agentAhead),
                Components.PATHS,
                failure -> {});
        running.put(name, agent);
        await(() -> Files.exists(folder.resolve(name).resolve("agents/0/meta/cluster")));
        return agent.url();
    }

    private HttpResponse.Full send(String method, String path, String body) {
        HttpResponse.Full answer = master.send(HttpRequest.json(method, path, body.replace('\'', '"')))
                .join();
        assertThat(answer.status()).as(answer.text()).isLessThan(300);
        return answer;
    }

    private JsonNode get(String path) {
        return Json.parse(master.send(HttpRequest.get(path)).join().body());
    }

    private void settle() {
        await(() -> get("/v2/deployments").isEmpty());
    }

    private static void await(Supplier<Boolean> condition) {
        assertThat(Retry.every(Duration.ofMillis(50))
                        .within(Clock.system(), LIMIT)
                        .poll(condition::get, Boolean::booleanValue))
                .isTrue();
    }

    @Test
    void aFormerMasterIsFencedAndThenOnlyNamesTheNewOne() throws Exception {
        int oldPort = Ports.free();
        MasterSettings old = MasterSettings.of(Role.MASTER.read(List.of(Source.file(member("old", oldPort)))));
        HttpTransport former = new NetworkTransport(URI.create("http://127.0.0.1:" + oldPort), LIMIT, LIMIT);
        CompletableFuture<String> ended = new CompletableFuture<>();
        running.put("old", MasterNode.start(old, Clock.system(), failure -> ended.complete(failure.reason())));
        await(() -> former.send(HttpRequest.json("POST", "/v2/groups", "{\"id\":\"/g\"}"))
                        .join()
                        .status()
                == 201);
        Path backup = Files.write(
                folder.resolve("backup"),
                former.send(HttpRequest.get("/system/v1/backup")).join().body());
        Path config = member("new", port);
        assertThat(new CommandLine(new RestoreCommand(Map.of()))
                        .execute(backup.toString(), "--config", config.toString()))
                .isZero();
        running.put(
                "master",
                MasterNode.start(
                        MasterSettings.of(Role.MASTER.read(List.of(Source.file(config)))),
                        Clock.system(),
                        failure -> {}));
        agentAhead = Duration.ofHours(1);
        startAgent("127.0.0.3", 31000);
        assertThat(ended).succeedsWithin(LIMIT).asString().contains("epoch 1", ":" + port);
        running.remove("old").close();
        running.put("old", MasterNode.start(old, Clock.system(), failure -> {}));
        assertThat(new NetworkTransport(URI.create("http://127.0.0.1:" + oldPort), LIMIT, LIMIT)
                        .send(HttpRequest.get("/v2/apps"))
                        .join()
                        .text())
                .contains("no longer serves", ":" + port);
        await(() -> get("/slipway/v1/problems")
                .findValuesAsText("id")
                .containsAll(List.of("former-master:127.0.0.1:" + oldPort, "clock-wrong:127.0.0.3")));
        assertThat(folder.resolve("127.0.0.3/agents/0/meta/epochs")).content().contains(" 1 ");
    }

    private Path member(String home, int frontDoor) throws IOException {
        return Files.write(
                folder.resolve(home + ".conf"),
                List.of(
                        "home = " + folder.resolve(home),
                        "port = " + frontDoor,
                        "join-token = " + TOKEN,
                        "member-id = m",
                        "members = m@127.0.0.1:" + Ports.free()));
    }

    private record ClockAhead(Duration ahead) implements Clock {
        @Override
        public Instant now() {
            return Clock.system().now().plus(ahead);
        }

        @Override
        public long nanoTime() {
            return Clock.system().nanoTime();
        }
    }
}
