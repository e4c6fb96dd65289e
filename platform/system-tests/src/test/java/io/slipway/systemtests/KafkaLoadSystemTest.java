package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Node;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Kafka acknowledges and keeps every record while its nodes are changed, with a new leading master in each plan. */
@EnabledIfSystemProperty(named = "slipway.long", matches = "true", disabledReason = "only with --long")
class KafkaLoadSystemTest {
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final String TOPIC = "orders";

    @TempDir
    Path folder;

    private MasterFleet fleet;

    @BeforeEach
    void install() {
        fleet = MasterFleet.forDataServices(folder);
        fleet.start();
        fleet.run("package", "install", "kafka", "--wait", "--set", "node.count=3", "--set", "node.heap=192");
        fleet.run("service", "kafka", "topic", "create", TOPIC, "--partitions", "4", "--replicas", "3");
    }

    @AfterEach
    void stop() {
        fleet.close();
    }

    @Test
    void noRecordIsLostWhileNodesAreRestartedKilledReplacedAndAdded() throws Exception {
        assertThat(fleet.frontDoor(0).running("kafka"))
                .extracting(task -> task.path("host").asText())
                .hasSize(3)
                .doesNotHaveDuplicates();
        try (KafkaWriter writer = new KafkaWriter(brokers(), TOPIC)) {
            writer.awaitProgress();
            restart();
            writer.awaitProgress();
            replace();
            writer.awaitProgress();
            scaleOut();
            writer.awaitProgress();
            writer.assertNothingWasLost(brokers());
        }
    }

    private void restart() {
        Map<Integer, String> before = tasks();
        fleet.run("service", "kafka", "restart");
        String restarted = Slipway.await(
                "a restarted node",
                LIMIT,
                () -> tasks().values().stream()
                        .filter(task -> !before.containsValue(task))
                        .findFirst()
                        .orElse(null));
        TaskProcesses.killOnceStarted(restarted, "java", LIMIT);
        completeAfterAFailover("restart");
        assertThat(tasks().values()).hasSize(3).doesNotContainAnyElementsOf(before.values());
    }

    private void replace() {
        Map<Integer, String> before = tasks();
        fleet.run("service", "kafka", "replace", "kafka-1", "--yes");
        completeAfterAFailover("replace");
        assertThat(tasks().values())
                .hasSize(3)
                .contains(before.get(0), before.get(2))
                .doesNotContain(before.get(1));
    }

    private void scaleOut() throws Exception {
        fleet.run("app", "scale", "kafka", "4", "--wait");
        fleet.run("service", "kafka", "plan", "start", "rebalance");
        completeAfterAFailover("rebalance");
        assertThat(brokersInSync()).containsExactlyInAnyOrder(0, 1, 2, 3);
    }

    private void completeAfterAFailover(String plan) {
        fleet.failOver();
        assertThat(fleet.run("service", "kafka", "plan", "show", plan, "--wait").out())
                .startsWith(plan + " (serial) COMPLETE");
    }

    private Set<Integer> brokersInSync() throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", brokers()))) {
            return admin.describeTopics(List.of(TOPIC)).allTopicNames().get().get(TOPIC).partitions().stream()
                    .flatMap(partition -> partition.isr().stream())
                    .map(Node::id)
                    .collect(Collectors.toSet());
        }
    }

    /** Task ids by index. */
    private Map<Integer, String> tasks() {
        Map<Integer, String> tasks = new TreeMap<>();
        for (JsonNode task : fleet.frontDoor(fleet.awaitLeader()).running("kafka")) {
            tasks.put(task.path("instanceIndex").asInt(), task.path("id").asText());
        }
        return tasks;
    }

    private String brokers() {
        return fleet.run("service", "kafka", "endpoints", "broker").out().strip();
    }
}
