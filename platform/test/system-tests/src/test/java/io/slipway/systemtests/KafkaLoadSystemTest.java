package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.LongTest;
import io.slipway.testing.Part;
import io.slipway.testing.SystemTest;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Node;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kafka acknowledges and keeps every record while its nodes are changed, with failures during each plan. */
@LongTest(guards = {"kafka", "services"})
@SystemTest(part = Part.SERVICES)
class KafkaLoadSystemTest {
    private static final String TOPIC = "orders";

    @TempDir
    Path folder;

    private MasterFleet fleet;
    private PlanFaults faults;

    @BeforeEach
    void start() {
        fleet = MasterFleet.forDataServices(folder);
        faults = new PlanFaults(fleet, "kafka");
        fleet.start();
    }

    private void install(int replaceLostAfterSeconds) {
        fleet.run(
                "package",
                "install",
                "kafka",
                "--wait",
                "--set=node.count=3",
                "--set=node.heap=192",
                "--set=node.replace-lost-after=" + replaceLostAfterSeconds);
        fleet.run("service", "kafka", "topic", "create", TOPIC, "--partitions", "4", "--replicas", "3");
    }

    @AfterEach
    void stop() {
        fleet.close();
    }

    @Test
    void noRecordIsLostWhileNodesAreRestartedKilledReplacedAndAdded() throws Exception {
        install(0);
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

    @Test
    void noRecordIsLostWhileAnUpdateIsInterruptedAtEachNode() throws Exception {
        install(0);
        try (KafkaWriter writer = new KafkaWriter(brokers(), TOPIC)) {
            writer.awaitProgress();
            assertThat(faults.update("node.heap=200"))
                    .contains("kafka-0:[restart]", "kafka-1:[restart]", "kafka-2:[restart]");
            for (String task : faults.tasks().values()) {
                assertThat(TaskProcesses.commandLine(task, "java")).contains("-Xmx200m");
            }
            writer.awaitProgress();
            writer.assertNothingWasLost(brokers());
        }
    }

    @Test
    void aNodeWhoseMachineIsLostIsReplacedWithoutAnOperator() throws Exception {
        install(5);
        try (KafkaWriter writer = new KafkaWriter(brokers(), TOPIC)) {
            writer.awaitProgress();
            assertThat(faults.loseAMachine()).contains("the controllers find each other");
            writer.awaitProgress();
            assertThat(brokersInSync()).containsExactlyInAnyOrder(0, 1, 2);
            writer.assertNothingWasLost(brokers());
        }
    }

    private void restart() {
        assertThat(faults.run("restart", "{}"))
                .containsExactlyInAnyOrder(
                        "kafka-0:[restart]", "kafka-1:[restart]", "kafka-2:[restart]", "kafka:[elect-leaders]");
    }

    private void replace() {
        Map<Integer, String> before = faults.tasks();
        fleet.run("service", "kafka", "replace", "kafka-1", "--yes", "--wait");
        assertThat(faults.tasks().values())
                .as("the other nodes are not restarted")
                .hasSize(3)
                .contains(before.get(0), before.get(2))
                .doesNotContain(before.get(1));
        assertThat(faults.run("replace", "{\"pod\":\"kafka-2\"}")).startsWith("kafka-2:[replace]");
    }

    private void scaleOut() throws Exception {
        fleet.run("app", "scale", "kafka", "4", "--wait");
        assertThat(faults.run("rebalance", "{}")).containsExactly("kafka:[spread-replicas]", "kafka:[elect-leaders]");
        assertThat(brokersInSync()).containsExactlyInAnyOrder(0, 1, 2, 3);
    }

    private Set<Integer> brokersInSync() throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", brokers()))) {
            return admin.describeTopics(List.of(TOPIC)).allTopicNames().get().get(TOPIC).partitions().stream()
                    .flatMap(partition -> partition.isr().stream())
                    .map(Node::id)
                    .collect(Collectors.toSet());
        }
    }

    private String brokers() {
        return fleet.run("service", "kafka", "endpoints", "broker").out().strip();
    }
}
