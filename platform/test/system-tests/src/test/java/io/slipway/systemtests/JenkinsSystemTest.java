package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.testing.Commands;
import io.slipway.testing.DockerEngine;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Part;
import io.slipway.testing.Ports;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Builds on elastic agents, from {@code slipway demo ci} on an empty home to its clean-up: with a real controller and
 * real remoting. The controller is Hudson, which is in the Maven repository; with {@code SLIPWAY_TEST_JENKINS_WAR} it is
 * the Jenkins of that file, and everything else is the same.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@SystemTest(part = Part.JENKINS, defaultPorts = true)
@Needs(Need.GIT)
class JenkinsSystemTest {
    private static final String WAR = System.getenv("SLIPWAY_TEST_JENKINS_WAR");
    private static final Duration SOON = Duration.ofMinutes(3);
    private static final int BUILDS = 4;
    private static final int SHORT_BUILDS = 8;

    /** Small enough to run all agents on two processors, with an idle time of six seconds. */
    private static final String AGENTS = "\"agents\":{\"mem\":192,\"cpus\":0.25,\"idle-minutes\":0.1}";

    @TempDir
    static Path folder;

    private final DockerEngine engine = DockerEngine.onThisNetwork();
    private Slipway slipway;
    private Slipway.Outcome demonstrated;
    private JenkinsDriver jenkins;

    @BeforeAll
    void demonstrate() throws IOException {
        slipway = Slipway.at("http://127.0.0.1:" + Ports.free());
        demonstrated = WAR == null ? demo("--json", "--controller", "hudson") : demo("--json", "--war", WAR);
        assertThat(demonstrated.exitCode()).as(demonstrated.err()).isZero();
        slipway.logInAsOwner(Map.of("SLIPWAY_CONFIG", folder.resolve("config").toString()));
        jenkins = new JenkinsDriver(slipway, "jenkins", slipway.cookie());
        installPool();
    }

    /** Replaces the demonstration's pool by one with all kinds of templates. */
    private void installPool() throws IOException {
        cli("package", "uninstall", "jenkins-agents");
        ObjectNode options = Slipway.JSON.createObjectNode().put("templates", templates());
        options.putObject("controller").put("connection", connection());
        install("jenkins-agents", options.toString());
    }

    private Slipway.Outcome demo(String... options) {
        List<String> arguments = new ArrayList<>(
                List.of("demo", "ci", "--home", folder.resolve("home").toString()));
        arguments.addAll(List.of(options));
        return Slipway.run(
                Map.of(
                        "SLIPWAY_URL",
                        slipway.url(),
                        "SLIPWAY_CONFIG",
                        folder.resolve("config").toString(),
                        "DOCKER_HOST",
                        "unix://" + engine.socket()),
                Duration.ofMinutes(15),
                arguments.toArray(String[]::new));
    }

    @AfterAll
    void cleanUp() {
        if (Files.exists(folder.resolve("home/demo-cluster.json"))) {
            demo("--stop", "--yes");
        }
        TaskProcesses.endAllBelow(folder);
        engine.close();
    }

    private void install(String name, String options) throws IOException {
        Path file = Files.writeString(folder.resolve(name + ".json"), options);
        cli("package", "install", name, "--options", file.toString(), "--wait");
    }

    /** Runs a command that must succeed and returns its output. */
    private String cli(String... arguments) {
        Slipway.Outcome done = slipway.cli(arguments);
        assertThat(done.exitCode()).as(done.out() + done.err()).isZero();
        return done.out();
    }

    /** Repeats a command until a part of its output matches the regular expression. */
    private void awaitOutput(String expression, String... arguments) {
        Pattern pattern = Pattern.compile(expression);
        Slipway.await(
                "'" + String.join(" ", arguments) + "' to print " + expression,
                SOON,
                () -> pattern.matcher(cli(arguments)).find() ? true : null);
    }

    private JsonNode pool() {
        return slipway.json("/service/jenkins-agents/v1/status");
    }

    private void awaitNoAgents() {
        Slipway.await("the agents to vanish", SOON, () -> {
            boolean gone = jenkins.nodes().isEmpty() && pool().path("agents").isEmpty();
            return gone ? true : null;
        });
    }

    @Test
    @Order(1)
    void buildsAndDeploysACommitAndRollsBackABrokenOne() {
        JsonNode steps = demonstrated.json().path("steps");
        assertThat(steps.findValuesAsText("live")).containsExactly("true", "true", "false");
        String change = steps.at("/1/commit").asText();
        assertThat(steps.at("/1/says").asText()).isEqualTo("Good morning from " + change);
        assertThat(steps.at("/2/says").asText()).as("after the roll-back").isEqualTo("Good morning from " + change);
        assertThat(steps.at("/0/builtOn").asText()).startsWith("slipway-linux-");

        JsonNode app = slipway.json("/v2/apps/demo/greeting").path("app");
        assertThat(app.at("/env/COMMIT").asText()).isEqualTo(change);
        assertThat(app.at("/labels/SLIPWAY_BUILD_URL").asText()).contains("/job/greeting-deploy/2/");
        assertThat(app.path("tasksHealthy").asInt()).isEqualTo(1);
    }

    @Test
    @Order(2)
    void startsAnAgentForEachQueuedBuildAndStopsIdleAgents() throws IOException {
        // No build ends before all have begun: else the first agent takes the build of one that starts slowly.
        Path allBegun = folder.resolve("all-begun");
        for (int i = 0; i < BUILDS; i++) {
            jenkins.create("build" + i, "linux", "echo built by $NODE_NAME; " + waitFor(allBegun));
        }
        for (int i = 0; i < BUILDS; i++) {
            jenkins.build("build" + i);
        }
        Slipway.await(
                "the pool to see all builds run",
                SOON,
                () -> Collections.frequency(pool().path("agents").findValuesAsText("state"), "busy") == BUILDS
                        ? true
                        : null);
        Files.createFile(allBegun);
        Set<String> nodes = new HashSet<>();
        for (int i = 0; i < BUILDS; i++) {
            JsonNode build = jenkins.awaitBuild("build" + i, 1, SOON);
            assertThat(build.path("result").asText())
                    .as(jenkins.console("build" + i, 1))
                    .isEqualTo("SUCCESS");
            nodes.add(build.path("builtOn").asText());
        }
        assertThat(nodes).as("each build had an agent of its own").hasSize(BUILDS);
        awaitNoAgents();
        assertThat(cli("ci", "jobs")).contains("build0", "build" + (BUILDS - 1));
        assertThat(cli("app", "log", "jenkins-agents", "--lines", "1000"))
                .as("the pool's own log")
                .contains("subscribed at master")
                .doesNotContain("DEBUG");
    }

    /** A script that ends when the file exists. */
    private static String waitFor(Path file) {
        return "until [ -e '" + file + "' ]; do sleep 1; done";
    }

    private String templates() {
        String small = ", \"cpus\": 0.25, \"mem\": 192, \"idle_minutes\": 0.1";
        return "[{\"name\": \"linux\"" + small + "}, {\"name\": \"once\", \"one_shot\": true" + small + "},"
                + " {\"name\": \"boxed\", \"image\": \"" + AgentImage.NAME + "\"" + small + "}]";
    }

    /** Hudson has no other kind. */
    private static String connection() {
        return WAR == null ? "tcp" : "websocket";
    }

    @Test
    @Order(3)
    void aOneShotAgentRunsOneBuild() {
        for (int i = 0; i < SHORT_BUILDS; i++) {
            jenkins.create("short" + i, "once", "true");
        }
        for (int i = 0; i < SHORT_BUILDS; i++) {
            jenkins.build("short" + i);
        }
        Set<String> nodes = new HashSet<>();
        for (int i = 0; i < SHORT_BUILDS; i++) {
            nodes.add(jenkins.awaitBuild("short" + i, 1, SOON).path("builtOn").asText());
        }
        assertThat(nodes).hasSize(SHORT_BUILDS);
        awaitNoAgents();
    }

    @Test
    @Order(4)
    @Needs({Need.NAMESPACES, Need.DOCKER})
    @LongTest(guards = "jenkins-agents")
    void agentsRunInContainersThatEndWithTheirTask() throws IOException {
        jenkins.create("java", "linux", "echo java=$JAVA_HOME");
        jenkins.build("java");
        jenkins.awaitBuild("java", 1, SOON);
        String java = jenkins.console("java", 1).replaceAll("(?s).*\\njava=([^\\n]*)\\n.*", "$1");
        engine.start();
        AgentImage.load(engine, Path.of(java));

        jenkins.create("boxed", "boxed", "cat " + AgentImage.MARK);
        jenkins.build("boxed");
        assertThat(jenkins.awaitBuild("boxed", 1, SOON).path("result").asText())
                .as(jenkins.console("boxed", 1))
                .isEqualTo("SUCCESS");
        assertThat(Path.of(AgentImage.MARK)).as("only the image has it").doesNotExist();
        awaitNoAgents();
        assertThat(engine.docker("ps", "--all", "--quiet")).isEmpty();

        jenkins.create("boxed-long", "boxed", "sleep 900");
        jenkins.build("boxed-long");
        String agent = jenkins.awaitBegin("boxed-long", 1, SOON);
        engine.docker(
                "kill",
                engine.docker("ps", "--quiet", "--filter", "label=MESOS_TASK_ID=" + agent)
                        .strip());
        Slipway.await(
                "the container to be removed",
                SOON,
                () -> engine.docker("ps", "--all", "--quiet").isEmpty() ? true : null);
        assertThat(jenkins.awaitBuild("boxed-long", 1, SOON).path("result").asText())
                .isNotEqualTo("SUCCESS");
        awaitNoAgents();
    }

    @Test
    @Order(5)
    void keepsTheMinimumNumberOfIdleAgents() {
        assertThat(cli("ci", "scale", "linux", "--min", "1")).contains("at least 1");
        String agent = Slipway.await("an agent to be ready", SOON, () -> {
            JsonNode first = pool().at("/agents/0");
            return first.path("state").asText().equals("idle")
                    ? first.path("name").asText()
                    : null;
        });
        assertThat(cli("ci", "agents")).contains(agent, "idle");
        awaitOutput("Connected", "ci", "logs", agent);
        cli("ci", "scale", "linux", "--min", "0");
        awaitNoAgents();
    }

    @Test
    @Order(6)
    void reportsALabelWithoutATemplate() {
        jenkins.create("rendering", "gpu", "true");
        jenkins.build("rendering");
        Slipway.await(
                "the pool to see the build",
                SOON,
                () -> pool().at("/controllers/0/queue/0/reason").isTextual() ? true : null);
        assertThat(cli("ci", "status")).contains("rendering", "no template has the label 'gpu'");
        assertThat(jenkins.nodes()).isEmpty();
    }

    @Test
    @Order(7)
    void reportsAWrongTokenAndOtherPoolsKeepWorking() throws IOException {
        slipway.send("PUT", "/secrets/v1/secret/default/strangers/token", "{\"value\":\"wrong\"}");
        install(
                "jenkins-agents",
                "{\"service\":{\"name\":\"strangers\"}," + AGENTS + ",\"controller\":{\"token\":\"strangers/token\","
                        + "\"connection\":\"" + connection() + "\"}}");
        try {
            // A busy controller can let a request time out before it refuses the next.
            awaitOutput("does not respond: .*\\b40[13]\\b", "ci", "status", "--service", "strangers");
            awaitOutput("controller jenkins is unreachable", "app", "log", "strangers", "--lines", "1000");
        } finally {
            cli("package", "uninstall", "jenkins-agents", "--app-id", "/strangers");
        }
        Slipway.await(
                "the first pool to reach the controller",
                SOON,
                () -> pool().at("/controllers/0/reachable").asBoolean() ? true : null);
    }

    @Test
    @Order(8)
    void aKilledPoolLeavesNoNodesOrTasks() throws IOException {
        Path killed = folder.resolve("pool-killed");
        jenkins.create("long", "linux", waitFor(killed) + "; sleep 8");
        jenkins.build("long");
        Slipway.await("an agent to work", SOON, () -> jenkins.isBuilding("long", 1) ? true : null);
        kill("jenkins-agents");
        Files.createFile(killed);

        assertThat(jenkins.awaitBuild("long", 1, SOON).path("result").asText())
                .as(jenkins.console("long", 1))
                .isEqualTo("SUCCESS");
        Slipway.await(
                "the pool to return",
                SOON,
                () -> slipway.get("/service/jenkins-agents/health").statusCode() == 200 ? true : null);
        awaitNoAgents();
    }

    @Test
    @Order(9)
    void aKilledControllerRestartsWithItsJobs() {
        Set<String> jobs = jenkins.jobs().keySet();
        kill("jenkins");
        Slipway.await("the controller to return", SOON, () -> jenkins.jobs().isEmpty() ? null : true);

        assertThat(jenkins.jobs().keySet()).isEqualTo(jobs);
        jenkins.build("build0");
        assertThat(jenkins.awaitBuild("build0", 2, SOON).path("result").asText())
                .as(jenkins.console("build0", 2))
                .isEqualTo("SUCCESS");
    }

    @Test
    @Order(10)
    void aSecondControllerStartsFromABackup() throws Exception {
        Path backups = folder.resolve("backups");
        Process backup = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        "node/*",
                        "io.slipway.universe.controller.HomeBackup",
                        backups.toString(),
                        "jenkins")
                .directory(TaskProcesses.sandbox(task("jenkins"), "java").toFile())
                .inheritIO()
                .start();
        assertThat(backup.waitFor()).isZero();
        String saved;
        try (Stream<Path> files = Files.list(backups)) {
            saved = files.findFirst().orElseThrow().toString();
        }

        Commands.run("chmod", "o+x", folder.toString());
        Commands.run("chmod", "-R", "o+rX", backups.toString()); // the controller runs as a user of its own
        ObjectNode options = Slipway.JSON.createObjectNode();
        options.putObject("service").put("name", "ci/second");
        options.putObject("backup").put("restore", saved);
        if (WAR != null) {
            options.putObject("controller")
                    .put("war", Path.of(WAR).toUri().toString())
                    .put("sha256", "");
        }
        String controller = WAR == null ? "hudson" : "jenkins";
        install(controller, options.toString());
        JenkinsDriver second = new JenkinsDriver(slipway, "ci/second", slipway.cookie());
        assertThat(second.jobs()).isEqualTo(jenkins.jobs());
        assertThat(second.console("build0", 1)).isEqualTo(jenkins.console("build0", 1));

        String password = cli("secret", "get", "ci/second/admin-password").strip();
        assertThat(second.logIn("admin", password)).endsWith("/service/ci/second/");
        assertThat(second.logIn("admin", "wrong")).contains("loginError");
        assertThat(jenkins.logIn("admin", password))
                .as("each has a password of its own")
                .contains("loginError");
        cli("package", "uninstall", controller, "--app-id", "/ci/second");
    }

    @Test
    @Order(11)
    void listensOnlyOnItsAgentsAddress() throws IOException {
        for (NetworkInterface each : Collections.list(NetworkInterface.getNetworkInterfaces())) {
            for (InetAddress address : Collections.list(each.getInetAddresses())) {
                if (address instanceof Inet4Address && !address.isLoopbackAddress()) {
                    slipway.running("jenkins")
                            .get(0)
                            .path("ports")
                            .forEach(port -> assertThat(listens(address, port.asInt()))
                                    .as(address + ":" + port)
                                    .isFalse());
                }
            }
        }
    }

    private static boolean listens(InetAddress address, int port) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(address, port), 1000);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    @Test
    @Order(12)
    void uninstallingAPoolRemovesItsNodes() {
        jenkins.create("endless", "linux", "sleep 900");
        jenkins.build("endless");
        Slipway.await("an agent to work", SOON, () -> jenkins.isBuilding("endless", 1) ? true : null);

        cli("package", "uninstall", "jenkins-agents");

        Slipway.await(
                "its nodes to go",
                SOON,
                () -> !jenkins.jobs().isEmpty() && jenkins.allNodes().isEmpty() ? true : null);
        assertThat(jenkins.awaitBuild("endless", 1, SOON).path("result").asText())
                .isNotEqualTo("SUCCESS");
    }

    @Test
    @Order(13)
    void cleanUpRemovesEverything() {
        Slipway.Outcome stopped = demo("--stop", "--yes");
        assertThat(stopped.exitCode()).as(stopped.err()).isZero();
        assertThat(folder.resolve("home/demo-ci")).doesNotExist();
        assertThat(folder.resolve("home/up.json")).as("the cluster has ended").doesNotExist();
        Slipway.await(
                "the last task to end", SOON, () -> TaskProcesses.below(folder).isEmpty() ? true : null);
    }

    private String task(String app) {
        return slipway.running(app).get(0).path("id").asText();
    }

    /** Kills the app's program, as {@code kill -9} does. */
    private void kill(String app) {
        TaskProcesses.kill(task(app), "java");
    }
}
