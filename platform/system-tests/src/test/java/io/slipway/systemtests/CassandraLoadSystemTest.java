package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Cassandra keeps every row, and serves all requests, while its nodes are changed under load. */
@EnabledIfSystemProperty(named = "slipway.long", matches = "true", disabledReason = "only with --long")
class CassandraLoadSystemTest {
    private static final Duration LIMIT = Duration.ofMinutes(15);

    @TempDir
    Path folder;

    private Slipway slipway;

    private void install() {
        slipway = Slipway.up(folder.resolve("home"), "--resources", "cpus:4;mem:8192;disk:30000");
        run(
                "package",
                "install",
                "cassandra",
                "--wait",
                "--set",
                "node.count=3",
                "--set",
                "node.heap=192",
                "--set",
                "cassandra.ring-delay-ms=3000");
    }

    @AfterEach
    void stop() {
        if (slipway != null) {
            slipway.close();
        }
    }

    private void run(String... command) {
        long start = System.nanoTime();
        Slipway.Outcome outcome = Slipway.run(Map.of("SLIPWAY_URL", slipway.url()), LIMIT, command);
        assertThat(outcome.exitCode()).as(outcome.out() + outcome.err()).isZero();
        System.out.println(String.join(" ", command) + ": " + (System.nanoTime() - start) / 1_000_000_000 + " s");
    }

    private QuorumClient client() {
        List<InetSocketAddress> nodes = slipway.running("cassandra").stream()
                .map(task -> new InetSocketAddress(
                        task.path("host").asText(), task.path("ports").path(0).asInt()))
                .toList();
        return new QuorumClient(nodes);
    }

    /** Task ids by index. */
    private Map<Integer, String> tasks() {
        Map<Integer, String> tasks = new TreeMap<>();
        for (JsonNode task : slipway.running("cassandra")) {
            tasks.put(task.path("instanceIndex").asInt(), task.path("id").asText());
        }
        return tasks;
    }

    private static void assertNothingIsLost(QuorumClient client) throws InterruptedException {
        Set<Integer> missing = client.stopAndFindMissing();
        System.out.println(client.summary());
        assertThat(missing).isEmpty();
        assertThat(client.failures()).isEmpty();
        assertThat(client.written()).isGreaterThan(500);
    }

    @Test
    void noRowIsLostWhileNodesAreRestartedKilledReplacedAddedAndRemoved() throws Exception {
        install();
        try (QuorumClient client = client()) {
            client.start();
            run("service", "cassandra", "restart", "--wait");
            killDuringARestart();
            run("service", "cassandra", "replace", "cassandra-1", "--yes", "--wait");
            String log = slipway.cli("app", "log", "cassandra", "--stderr", "-n", "500", "--task", tasks().get(1))
                    .out();
            run("app", "scale", "cassandra", "4", "--wait");
            run("service", "cassandra", "plan", "start", "cleanup", "--wait");
            run("app", "scale", "cassandra", "3", "--wait");
            assertNothingIsLost(client);
            assertThat(log).as("the data is copied once").contains("this node takes its place");
        }
    }

    /** Kills the node that the plan has just started again, before it serves. The plan must wait for it. */
    private void killDuringARestart() {
        Map<Integer, String> before = tasks();
        run("service", "cassandra", "restart");
        String task = Slipway.await("a restarted node", LIMIT, () -> {
            String now = tasks().get(0);
            return now == null || now.equals(before.get(0)) ? null : now;
        });
        TaskProcesses.killOnceStarted(task, "java", LIMIT);
        String path = "/service/cassandra/v1/plans/restart";
        Slipway.await("the plan to end", LIMIT, () -> slipway.get(path).statusCode() == 202 ? null : true);
        assertThat(slipway.json(path).path("status").asText()).isEqualTo("COMPLETE");
    }
}
