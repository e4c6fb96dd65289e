package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.testing.Await;
import io.slipway.testing.Commands;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An agent whose engine is Podman's compatible socket, on a host of its own. */
@Needs({Need.NAMESPACES, Need.NETWORK_TOOLS, Need.DOCKER, Need.IMAGES, Need.PODMAN})
@SystemTest
@LongTest(guards = "agent")
class PodmanSystemTest {
    private static final Duration SOON = Duration.ofMinutes(2);
    private static final String IMAGE = "127.0.0.1:5000/web:1";

    @TempDir
    Path folder;

    private Host host;
    private Slipway slipway;

    private List<String> podman(String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                "env",
                "CONTAINERS_CONF=" + folder.resolve("containers.conf"),
                "CONTAINERS_REGISTRIES_CONF=" + folder.resolve("registries.conf"),
                "podman",
                "--storage-driver",
                "vfs"));
        command.addAll(List.of(arguments));
        return host.inside(command);
    }

    private void startPodman() throws IOException {
        Files.writeString(
                folder.resolve("registries.conf"), "[[registry]]\nlocation = '127.0.0.1:5000'\ninsecure = true\n");
        Files.writeString(folder.resolve("containers.conf"), """
                [containers]
                default_ulimits = ["nofile=1024:1024", "nproc=1024:1024"]
                log_driver = "k8s-file"
                [engine]
                cgroup_manager = "cgroupfs"
                events_logger = "file"
                runtime = "runc"
            [network]
            network_config_dir = "/run/networks"
            """);
        for (String own : List.of("/run", "/var/lib", "/dev/shm")) {
            host.run("mount", "-t", "tmpfs", "own", own);
        }
        TestImages.registry(host, folder, 5000, false);
        Commands.run(podman("import", TestImages.pack(folder.resolve("image")).toString(), IMAGE), "");
        Commands.run(podman("push", IMAGE), "");
        Commands.run(podman("rmi", IMAGE), "");
        new ProcessBuilder(podman("system", "service", "--time", "0", "unix://" + folder.resolve("podman.sock")))
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("podman.log").toFile())
                .start();
        Slipway.await("Podman's socket", SOON, () -> Files.exists(folder.resolve("podman.sock")) ? true : null);
    }

    private void add(String id, String fields, String... volumes) {
        String mounts = Stream.of(volumes)
                .map(path -> "{'containerPath':'" + path + "','persistent':{'size':1}}")
                .toList()
                .toString();
        String app = "{'id':'" + id + "','cpus':0.1,'mem':32,'backoffSeconds':600,'container':{'docker':{'image':'"
                + IMAGE + "'},'volumes':" + mounts + "}," + fields + "}";
        assertThat(slipway.send("POST", "/v2/apps", app.replace('\'', '"')).statusCode())
                .isEqualTo(201);
    }

    @Test
    void pullsRunsChecksAndRemovesContainers() throws IOException {
        try (HostNetwork network = new HostNetwork(Files.createDirectory(folder.resolve("hosts")))) {
            host = network.host("node");
            startPodman();
            slipway = Slipway.at("http://" + network.address("node") + ":7070");
            Map<String, String> settings =
                    new HashMap<>(Map.of("host", network.address("node"), "join-token", MasterFleet.TOKEN));
            try (RoleProcess master = new RoleProcess("master", folder, "master", settings).on(Optional.of(host))) {
                master.start();
                settings.putAll(Map.of(
                        "masters",
                        slipway.url(),
                        "docker",
                        folder.resolve("podman.sock").toString()));
                try (RoleProcess agent = new RoleProcess("agent", folder, "agent", settings).on(Optional.of(host))) {
                    agent.start();
                    aProgramBelowAShellGetsTheSignalAndItsTime("saves");
                    aRestartOfTheAgentDoesNotShortenThatTime(agent);
                    useContainers(agent);
                }
            }
        }
    }

    @Test
    @Needs(Need.CURL)
    void containersFindEachOtherOnUp() throws IOException {
        try (Host laptop = new Host("laptop", folder)) {
            host = laptop;
            host.boot();
            host.run("ip", "link", "set", "lo", "up");
            startPodman();
            Path output = folder.resolve("up.out");
            ProcessBuilder up = new ProcessBuilder(host.inside(List.of(
                    Slipway.LAUNCHER.toString(),
                    "up",
                    "--no-login",
                    "--home",
                    folder.resolve("home").toString())));
            up.environment().keySet().removeIf(name -> name.matches("(?i).*_proxy"));
            up.environment().put("DOCKER_HOST", "unix://" + folder.resolve("podman.sock"));
            up.redirectErrorStream(true).redirectOutput(output.toFile()).start();
            Await.until("the cluster", () -> Files.readString(output).contains("is ready"));
            String app = """
                {'id':'%s','cpus':0.1,'mem':32,'cmd':'%s','networks':[{'mode':'container/bridge'}],
                 'container':{'docker':{'image':'%s'},'portMappings':[{'containerPort':80}]}}""";
            String apps = List.of(
                            app.formatted("/shop/web", "httpd -f -p 80 -h /www", IMAGE),
                            app.formatted(
                                    "/shop/client", "until wget -qO- http://web; do sleep 1; done; sleep 1000", IMAGE))
                    .toString();
            host.run(
                    "curl",
                    "-fsS",
                    "--noproxy",
                    "*",
                    "-XPUT",
                    "--json",
                    apps.replace('\'', '"'),
                    "127.0.0.1:7070/v2/apps");
            Slipway.await("the page", SOON, () -> {
                assertThat(Commands.run("cat", folder + "/home/logs/slipway.log"))
                        .doesNotContain("cannot start the");
                return Commands.run(
                                        "find",
                                        folder + "/home/agents",
                                        "-ignore_readdir_race",
                                        "-name",
                                        "stdout",
                                        "-exec",
                                        "cat",
                                        "{}",
                                        "+")
                                .contains("in the image")
                        ? true
                        : null;
            });
        }
    }

    private void useContainers(RoleProcess agent) {
        add(
                "web",
                "'cmd':'echo serving; exec httpd -f -p $PORT0 -h /www',"
                        + "'healthChecks':[{'protocol':'COMMAND','delaySeconds':0,'intervalSeconds':6,'timeoutSeconds':5,'command':{'value':'wget -qO- 127.0.0.1:$PORT0'}}]",
                "/www",
                "/tmp",
                "/new");
        add("fails", "'args':['sh','-c','exit 3']");
        Slipway.await("a healthy task", SOON, () -> {
            JsonNode app = slipway.json("/v2/apps/web?embed=app.lastTaskFailure&embed=app.counts")
                    .path("app");
            assertThat(app.at("/lastTaskFailure/message").asText()).isEmpty();
            return app.path("tasksHealthy").asInt() == 1 ? true : null;
        });
        JsonNode task = slipway.running("web").get(0);
        assertThat(Slipway.await(
                        "the failure",
                        SOON,
                        () -> slipway.json("/v2/apps/fails?embed=app.lastTaskFailure")
                                .at("/app/lastTaskFailure/message")
                                .textValue()))
                .contains("exited with 3");

        agent.kill();
        agent.start();
        assertThat(Slipway.await("a command in the task", SOON, () -> {
                    Slipway.Outcome outcome = slipway.cli("app", "exec", "web", "--", "cat", "/www/index.html");
                    return outcome.exitCode() == 0 ? outcome.out() : null;
                }))
                .isEqualTo("in the image\n");
        assertThat(slipway.cli("app", "log", "web").out()).isEqualTo("serving\n");
        assertThat(slipway.running("web")).extracting(one -> one.path("id")).containsExactly(task.path("id"));

        String prune = "/agent/" + task.path("slaveId").asText() + "/images/prune";
        assertThat(slipway.send("POST", prune, "").body()).isEqualTo("{\"deleted\":[]}");

        slipway.send("DELETE", "/v2/apps/fails", "");
        slipway.send("DELETE", "/v2/apps/web", "");
        Slipway.await(
                "all containers to be removed",
                SOON,
                () -> Commands.run(podman("ps", "-aq"), "").isBlank() ? true : null);
        assertThat(slipway.send("POST", prune, "").body()).contains(IMAGE);
        assertThat(Commands.run(podman("images", "-q"), "")).isBlank();
    }

    private void aProgramBelowAShellGetsTheSignalAndItsTime(String id) throws IOException {
        Path saved = runAndRemove(id, TestImages.SAVES);
        Await.until("its last words", () -> Files.readString(saved).equals("saved\n"));
    }

    private void aRestartOfTheAgentDoesNotShortenThatTime(RoleProcess agent) throws IOException {
        Path saved = runAndRemove("slow", """
            trap 'echo saving >$1; until [ -e $1.go ]; do sleep 0.2; done; echo saved >$1; exit' $2
            : >$1; while :; do sleep 0.2; done""");
        Await.until("the signal", () -> Files.readString(saved).equals("saving\n"));
        agent.kill();
        agent.start();
        aProgramBelowAShellGetsTheSignalAndItsTime("later");

        Files.createFile(Path.of(saved + ".go"));

        Await.until("its last words", () -> Files.readString(saved).equals("saved\n"));
    }

    /** Returns the file that the script gets as its first argument. */
    private Path runAndRemove(String id, String script) throws IOException {
        Path program = Files.writeString(folder.resolve(id + ".sh"), script);
        Path saved = folder.resolve(id + ".saved");
        String app = "{'id':'" + id + "','cpus':0.1,'mem':32,'taskKillGracePeriodSeconds':3600,'cmd':'sh " + program
                + " " + saved + " TERM | cat','container':{'docker':{'image':'" + IMAGE
                + "'},'volumes':[{'containerPath':'" + folder + "','hostPath':'" + folder + "','mode':'RW'}]}}";
        slipway.send("POST", "/v2/apps", app.replace('\'', '"'));
        Await.until("the program to run", () -> Files.exists(saved));
        slipway.send("DELETE", "/v2/apps/" + id + "?force=true", "");
        return saved;
    }
}
