package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Ports;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Changes of four instances under constant load through edge, a virtual IP and the front door, all on loopback. */
@Needs(Need.HAPROXY)
@SystemTest(defaultPorts = true)
@LongTest(guards = {"scheduler", "edge", "probes", "routing"})
class ReleaseSystemTest {
    private static final Duration SOON = Duration.ofMinutes(5);
    private static final String LOOPBACK = "127.0.0.1";
    private static final Map<String, List<String>> STRATEGIES = Map.of(
            "rolling", List.of("--auto-rollback"),
            "blue-green", List.of("--strategy=blue-green", "--keep-old=5s"),
            "canary", List.of("--strategy=canary", "--steps=25:5s", "--keep-old=0"));

    @TempDir
    static Path folder;

    private static Slipway cluster;
    private static final int HTTP = Ports.free();
    private static final int VIP = Ports.free();
    private static final int SERVICE_PORT = Ports.free();
    private static final Map<String, String> URLS = new TreeMap<>();
    private static final AtomicInteger VERSIONS = new AtomicInteger();

    @BeforeAll
    static void start() throws IOException {
        cluster = Slipway.up(folder.resolve("home"), "--agents", "3", "--resources", "cpus:8;mem:8192");
        cli(
                "package",
                "install",
                "edge",
                "--set",
                "listen.address=" + LOOPBACK,
                "--set",
                "log.access=true",
                "--set",
                "listen.http-port=" + HTTP,
                "--set",
                "listen.https-port=" + Ports.free());
        assertThat(deploy("good", "rolling").exitCode()).isZero();
        String address = vip("web");
        URLS.putAll(Map.of(
                "edge",
                "http://" + LOOPBACK + ":" + SERVICE_PORT,
                "vip",
                "http://" + address + ":" + VIP,
                "door",
                cluster.url() + "/service/web"));
        URLS.forEach((proxy, url) ->
                Slipway.await(proxy, SOON, () -> ConstantLoad.get(url + "/").startsWith("200") ? true : null));
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static String cli(String... arguments) {
        Slipway.Outcome outcome = cluster.cli(SOON, arguments);
        assertThat(outcome.exitCode()).as(outcome.out() + outcome.err()).isZero();
        return outcome.out();
    }

    private static Slipway.Outcome deploy(String kind, String strategy, String... options) throws IOException {
        Path file = Files.writeString(folder.resolve("web.json"), """
                {'id':'/web','instances':4,'cpus':0.1,'mem':128,'args':['%s'],'env':{'VERSION':'%s'},'backoffFactor':1,
                 'labels':{'DCOS_SERVICE_NAME':'web','DCOS_SERVICE_PORT_INDEX':'0','DCOS_SERVICE_SCHEME':'http','HAPROXY_GROUP':'external','HAPROXY_0_MODE':'http'},
                 'portDefinitions':[{'port':%d,'labels':{'VIP_0':'/web:%d'}}],
                 'healthChecks':[{'protocol':'MESOS_HTTP','path':'/health','intervalSeconds':1,'delaySeconds':0,'gracePeriodSeconds':%d,'timeoutSeconds':20}]}
                """.formatted(
                        String.join("','", program()),
                        kind + VERSIONS.incrementAndGet(),
                        SERVICE_PORT,
                        VIP,
                        kind.equals("sick") ? 2 : 120)
                .replace('\'', '"'));
        List<String> arguments = new ArrayList<>(List.of("deploy", "-f", file.toString()));
        arguments.addAll(options.length > 0 ? List.of(options) : STRATEGIES.get(strategy));
        Slipway.Outcome outcome = cluster.cli(SOON, arguments.toArray(String[]::new));
        System.out.println(outcome.out() + outcome.err());
        return outcome;
    }

    private static Set<String> answers() {
        return URLS.values().stream()
                .flatMap(url -> IntStream.range(0, 8).mapToObj(any -> ConstantLoad.get(url + "/")))
                .collect(Collectors.toSet());
    }

    @Test
    void aCanaryIsApprovedAndABlueGreenReleaseWithErrorsIsRolledBack() throws IOException {
        ConstantLoad load = new ConstantLoad(URLS);
        try (load) {
            Slipway.Outcome held = deploy(
                    "approved",
                    "canary",
                    "--strategy=canary",
                    "--steps=25:manual",
                    "--keep-old=0",
                    "--until-hold",
                    "--check=error-rate",
                    "--check=command: test -n \"$SLIPWAY_OLD\" && echo $VERSION");
            assertThat(held.exitCode()).isEqualTo(5);
            Slipway.await(
                    "requests", SOON, () -> cli("release", "show", "/web").contains("error-rate: good") ? true : null);
            assertThat(cli("release", "show", "/web"))
                    .contains(
                            "new [#####---------------] old",
                            "command: good, exit code 0: approved",
                            "it waits for approval");
            URLS.forEach((proxy, url) -> assertThat(IntStream.range(0, 200)
                            .filter(any -> ConstantLoad.get(url + "/").contains("approved"))
                            .count())
                    .as(proxy)
                    .isBetween(25L, 75L));
            cli("release", "promote", "/web");
            cli("release", "wait", "/web");
            assertThat(answers()).singleElement().asString().startsWith("200 approved");

            Slipway.Outcome failed = deploy("errors", "blue-green", "--strategy=blue-green");
            assertThat(failed.exitCode()).isEqualTo(4);
            assertThat(failed.err()).contains("a check failed at 100 %: error-rate: 100 % of");
            assertThat(answers()).singleElement().asString().startsWith("200 approved");
        }
        assertThat(load.lost()).as("%s", load).isZero();
    }

    /** Writes target/releases.md, the source of the figures in docs/reference/delivery.md. */
    @Test
    void eachStrategyWithEachFault() throws IOException {
        List<String> rows = new ArrayList<>(List.of(
                "| strategy | new version | requests | lost | errors of the app | detected after | result |",
                "|---|---|--:|--:|--:|--:|---|"));
        for (String strategy : List.of("rolling", "blue-green", "canary")) {
            rows.add(row(strategy, "good", "works", "live"));
            rows.add(row(strategy, "crash", "never starts", "rolled-back"));
            rows.add(row(strategy, "sick", "fails its health check", "rolled-back"));
            rows.add(row(strategy, "errors", "is healthy, answers 500", "rolled-back"));
            boolean waits = !strategy.equals("rolling");
            List<String> options = new ArrayList<>(STRATEGIES.get(strategy));
            options.add("--until-hold");
            assertThat(deploy("unused", strategy, options.toArray(String[]::new))
                            .exitCode())
                    .isEqualTo(waits ? 5 : 0);
            rows.add("| " + strategy + " | gets no requests | 0 | 0 | 0 | "
                    + (waits ? detected() + " | waits for a person |" : "- | live |"));
            if (waits) {
                cli("release", "promote", "/web", "--full");
                cli("release", "wait", "/web");
            }
        }
        Files.write(Path.of("target/releases.md"), rows);
    }

    private static String row(String strategy, String kind, String text, String state) throws IOException {
        Set<String> before = answers();
        ConstantLoad load = new ConstantLoad(URLS);
        try (load) {
            assertThat(deploy(kind, strategy).exitCode()).isEqualTo(state.equals("live") ? 0 : 4);
        }
        assertThat(load.lost()).as("%s %s: %s", strategy, kind, load).isZero();
        assertThat(answers().equals(before)).as("the previous version answers").isEqualTo(!state.equals("live"));
        return "| %s | %s | %d | %d | %d | %s |"
                .formatted(
                        strategy,
                        text,
                        load.count(".*"),
                        load.lost(),
                        load.count(".* 500 .*"),
                        state.equals("live") ? "- | live" : detected() + " | previous version restored");
    }

    /** From the start of the last release to its last phase, or to the rollback of a rolling one. */
    private static String detected() {
        JsonNode release = cluster.json("/slipway/v1/releases").at("/releases/0");
        String at = release.has("stage")
                ? release.at("/stage/since").asText()
                : cluster.json("/v2/apps/web").at("/app/version").asText();
        Duration time = Duration.between(Instant.parse(release.get("startedAt").asText()), Instant.parse(at));
        return time.toSeconds() + "." + time.toMillisPart() / 100 + " s";
    }

    @Test
    void scalingAndDrainingANodeLoseNothingAndAKilledTaskOnlyItsOpenRequests() {
        ConstantLoad load = new ConstantLoad(URLS);
        try (load) {
            for (String instances : List.of("2", "20", "2", "4")) {
                cli("app", "scale", "/web", instances, "--wait");
            }
            String node = cluster.running("/web").get(0).get("slaveId").asText();
            cli("node", "drain", node, "--wait=5m");
            cli("node", "activate", node);
        }
        System.out.println("scaling and draining: " + load);
        assertThat(load.lost()).as("%s", load).isZero();

        cluster.awaitRunning("/web", 4, SOON);
        JsonNode before = cluster.json("/v2/apps/web").at("/app/lastTaskFailure");
        ConstantLoad killed = new ConstantLoad(URLS);
        try (killed) {
            Slipway.await("requests", SOON, () -> killed.count(".*") > 100 ? true : null);
            ProcessHandle.of(cluster.pid())
                    .orElseThrow()
                    .descendants()
                    .filter(one -> one.info().command().orElse("").endsWith("/java")
                            && one.info().commandLine().orElse("").endsWith("ReleaseBackend"))
                    .findFirst()
                    .orElseThrow()
                    .destroyForcibly();
            Slipway.await("the replacement", SOON, () -> {
                JsonNode app = cluster.json("/v2/apps/web").get("app");
                return !app.path("lastTaskFailure").equals(before)
                                && app.get("tasksHealthy").asInt() == 4
                        ? true
                        : null;
            });
        }
        System.out.println("kill -9: " + killed);
        assertThat(killed.lost()).as("at most one for each client: %s", killed).isLessThanOrEqualTo(2L * URLS.size());
    }

    /** A group with one pod, whose server is its second container. */
    private static String pod(String version) throws IOException {
        return Files.writeString(folder.resolve("pod.json"), """
                {'id':'/shop','pods':[{'id':'pod','scaling':{'instances':2},'environment':{'VERSION':'%s'},
                 'labels':{'DCOS_SERVICE_NAME':'pod','DCOS_SERVICE_PORT_INDEX':'0','DCOS_SERVICE_SCHEME':'http',
                  'HAPROXY_GROUP':'external','HAPROXY_0_VHOST':'localhost'},'containers':[
                 {'name':'side','resources':{'cpus':0.1,'mem':32},'exec':{'command':{'shell':'sleep 1000'}}},
                 {'name':'web','resources':{'cpus':0.1,'mem':128},
                  'exec':{'command':{'shell':'PORT0=$ENDPOINT_HTTP exec %s'}},
                  'endpoints':[{'name':'http','hostPort':0,'labels':{'VIP_0':'/pod:%d'}}],
                  'healthCheck':{'http':{'endpoint':'http','path':'/health'},'intervalSeconds':1,'delaySeconds':0}}]}]}
                """.formatted(version, String.join(" ", program()), VIP)
                        .replace('\'', '"'))
                .toString();
    }

    /** Returns its address at each proxy. */
    private static Map<String, String> startPod() throws IOException {
        cli("deploy", "-f", pod("first"));
        Map<String, String> urls = Map.of(
                "edge",
                "http://localhost:" + HTTP,
                "vip",
                "http://" + vip("pod") + ":" + VIP,
                "door",
                cluster.url() + "/service/pod");
        awaitAnswer(urls, "first");
        return urls;
    }

    private static void awaitAnswer(Map<String, String> urls, String version) {
        urls.forEach((proxy, url) -> Slipway.await(
                version + " through " + proxy,
                SOON,
                () -> ConstantLoad.get(url + "/").equals("200 " + version) ? true : null));
    }

    @Test
    void aPodLosesNoRequestAtAnyProxyWhenItIsReplaced() throws IOException {
        Map<String, String> urls = startPod();
        ConstantLoad load = new ConstantLoad(urls);
        try (load) {
            assertThat(cli("deploy", "-f", pod("second"))).contains("slipway pod rollback /shop/pod");
            awaitAnswer(urls, "second");
        }
        assertThat(load.lost()).as("%s", load).isZero();
        cluster.send("DELETE", "/v2/pods/shop/pod", "");
        awaitDeployments();
    }

    @Test
    void aPodIsReleasedInStepsRolledBackAndAutoscaled() throws IOException {
        Map<String, String> urls = startPod();
        assertThat(cli("deploy", "-f", pod("second"), "--dry-run"))
                .contains("/shop/pod: env ~VERSION\n", "RestartPod /shop/pod");
        ConstantLoad load = new ConstantLoad(urls);
        try (load) {
            Slipway.Outcome held = cluster.cli(
                    SOON,
                    "deploy",
                    "-f",
                    pod("second"),
                    "--strategy=canary",
                    "--steps=25:manual",
                    "--keep-old=0",
                    "--until-hold",
                    "--check=command: test $VERSION = second",
                    "--job=test $VERSION = second");
            assertThat(held.exitCode()).as(held.err()).isEqualTo(5);
            urls.forEach((proxy, url) -> assertThat(IntStream.range(0, 200)
                            .filter(any -> ConstantLoad.get(url + "/").contains("second"))
                            .count())
                    .as(proxy)
                    .isBetween(20L, 80L));
            cli("release", "promote", "/shop/pod");
            cli("release", "wait", "/shop/pod");

            Slipway.Outcome failed = cluster.cli(SOON, "deploy", "-f", pod("errors"), "--strategy=blue-green");
            assertThat(failed.exitCode()).as(failed.err()).isEqualTo(4);
            assertThat(failed.err()).contains("error-rate: 100 % of", "is healthy");
            assertThat(cli("pod", "history", "/shop/pod")).contains("env ~VERSION");
            cli("pod", "rollback", "/shop/pod");
            awaitAnswer(urls, "first");

            cli("pod", "autoscale", "/shop/pod", "--max=3", "--requests=0.1");
            Slipway.await(
                    "a third instance",
                    SOON,
                    () -> cluster.json("/v2/pods/shop/pod")
                                            .at("/scaling/instances")
                                            .asInt()
                                    == 3
                            ? true
                            : null);
            awaitDeployments();
        }
        assertThat(load.lost()).as("%s", load).isZero();
        assertThat(cli("app", "log", "/edge", "--grep", "\"status\":500")).contains("\"route\":\"shop_pod\"");
        cli("pod", "remove", "/shop/pod", "--wait");
    }

    private static void awaitDeployments() {
        Slipway.await(
                "the end of deployments",
                SOON,
                () -> cluster.json("/v2/deployments").isEmpty() ? true : null);
    }

    /** Its address on loopback. */
    private static String vip(String name) {
        return Slipway.await(
                "the virtual IP " + name,
                SOON,
                () -> Pattern.compile("127(\\.[0-9]+){3}")
                        .matcher(
                                cluster.json("/mesos_dns/v1/resolve?name=" + name + ".marathon.l4lb.thisdcos.directory")
                                        .path("answers")
                                        .toString())
                        .results()
                        .map(MatchResult::group)
                        .findFirst()
                        .orElse(null));
    }

    private static List<String> program() {
        List<String> program = new ArrayList<>(VipSystemTest.program());
        program.set(program.size() - 1, ReleaseBackend.class.getName());
        return program;
    }
}
