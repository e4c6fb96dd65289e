package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.testing.LongTest;
import io.slipway.testing.Part;
import io.slipway.testing.SystemTest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A Kafka service that an earlier release has founded gets a dynamic quorum, is scaled in, and gets the features of the
 * present release, while a client {@link KafkaWriter writes}.
 */
@LongTest(guards = {"kafka", "services"})
@SystemTest(part = Part.SERVICES)
class KafkaPlansSystemTest {
    /** Five before a release: then controllers also leave one after the other while a majority of others stays. */
    private static final int NODES = Integer.getInteger("slipway.kills", 4) > 4 ? 5 : 3;

    private static final Duration LIMIT = Duration.ofMinutes(20);
    private static final String TOPIC = "orders";

    @TempDir
    Path folder;

    /**
     * What the earlier release left on each node: a list of all controllers, and storage with its features. A node that
     * replaces one of them starts empty.
     */
    private String storedByAnEarlierRelease(int nodes) {
        List<String> voters = IntStream.range(0, nodes)
                .mapToObj(node -> node + "@127.0.0.1:" + (node + 1))
                .toList();
        return """
            ! mkdir %s/founded-$SLIPWAY_INSTANCE_INDEX 2>/dev/null || {
              printf '%%s\\n' node.id=$SLIPWAY_INSTANCE_INDEX process.roles=broker,controller log.dirs=data/logs \
                controller.listener.names=CONTROLLER listeners=PLAINTEXT://127.0.0.1:1,CONTROLLER://127.0.0.1:2 \
                controller.quorum.voters=%s > earlier.properties
              java -cp 'kafka/*' kafka.tools.StorageTool format --release-version 4.2 \
                --cluster-id PtuaR9j3jH3UezDkjHq2rQ --config earlier.properties
              printf '%%s\\n' %s > data/slipway-voters
            }
            """.formatted(folder, String.join(",", voters), String.join(" ", voters));
    }

    @Test
    void nothingIsLostWhileTheServiceIsMigratedScaledInAndUpgraded() {
        try (Slipway slipway = Slipway.up(folder.resolve("home"))) {
            install(slipway, NODES, 0);
            assertThat(voters(slipway)).isEqualTo("static " + NODES);
            run(slipway, "service", "kafka", "topic", "create", TOPIC, "--partitions", "3", "--replicas", "3");
            try (KafkaWriter writer = new KafkaWriter(brokers(slipway), TOPIC)) {
                writer.awaitProgress();
                run(slipway, "service", "kafka", "plan", "start", "migrate-quorum", "--wait");
                assertThat(voters(slipway)).isEqualTo("dynamic " + NODES);

                if (NODES > 3) {
                    run(slipway, "package", "update", "kafka", "--wait", "--set", "node.count=3");
                    assertThat(voters(slipway)).isEqualTo("dynamic 3");
                    writer.awaitProgress();
                }
                run(slipway, "service", "kafka", "topic", "configure", TOPIC, "min.insync.replicas=1");
                run(slipway, "package", "update", "kafka", "--wait", "--set", "node.count=1");
                assertThat(voters(slipway)).isEqualTo("dynamic 1");

                assertThat(slipway.cli("service", "kafka", "plan", "start", "upgrade", "--wait")
                                .err())
                        .contains("plan resume upgrade");
                run(slipway, "service", "kafka", "plan", "resume", "upgrade");
                assertThat(run(slipway, "service", "kafka", "plan", "show", "upgrade", "--wait")
                                .out())
                        .startsWith("upgrade (serial) COMPLETE")
                        .containsPattern("forget-removed-nodes.*: 1, 2")
                        .containsPattern("upgrade-features.*raised: .*metadata.version");
                writer.awaitProgress();
                writer.assertNothingWasLost(brokers(slipway));
            }
        }
    }

    @Test
    void aStaticQuorumOutlivesALostMachineAndFailuresAtEachStepOfItsMigrationAndUpgrade() {
        try (MasterFleet fleet = MasterFleet.forDataServices(folder)) {
            fleet.start();
            Slipway slipway = fleet.frontDoor(0);
            PlanFaults faults = new PlanFaults(fleet, "kafka");
            install(slipway, 3, 5);
            run(slipway, "service", "kafka", "topic", "create", TOPIC, "--partitions", "3", "--replicas", "3");
            try (KafkaWriter writer = new KafkaWriter(brokers(slipway), TOPIC)) {
                writer.awaitProgress();
                List<String> founders = List.copyOf(faults.tasks().values());
                faults.loseAMachine();
                assertThat(faults.tasks().values())
                        .as("the others have restarted with the new address")
                        .doesNotContainAnyElementsOf(founders);
                assertThat(voters(slipway)).isEqualTo("static 3");
                writer.awaitProgress();

                assertThat(faults.run("migrate-quorum", "{}")).hasSize(6);
                assertThat(voters(slipway)).isEqualTo("dynamic 3");
                writer.awaitProgress();
                assertThat(faults.run("upgrade", "{}")).endsWith("kafka:[upgrade-features]");
                writer.awaitProgress();
                writer.assertNothingWasLost(brokers(slipway));
            }
        }
    }

    private void install(Slipway slipway, int nodes, int replaceLostAfterSeconds) {
        List<String> command = new ArrayList<>(List.of("package", "install", "kafka", "--render"));
        Map.of("count", nodes, "heap", 128, "mem", 384, "disk", 1024, "replace-lost-after", replaceLostAfterSeconds)
                .forEach((name, value) -> {
                    command.add("--set");
                    command.add("node." + name + "=" + value);
                });
        ObjectNode app =
                (ObjectNode) run(slipway, command.toArray(String[]::new)).json();
        app.put("cmd", storedByAnEarlierRelease(nodes) + app.path("cmd").asText());
        assertThat(slipway.send("PUT", "/v2/apps/kafka", app.toString()).statusCode())
                .isLessThan(300);
        Slipway.await(
                "the nodes to be healthy",
                LIMIT,
                () -> slipway.json("/v2/deployments").isEmpty() ? true : null);
    }

    private static Slipway.Outcome run(Slipway slipway, String... command) {
        Slipway.Outcome outcome = slipway.cli(LIMIT, command);
        assertThat(outcome.exitCode()).as(outcome.out() + outcome.err()).isZero();
        return outcome;
    }

    /** The kind of the quorum, and how many members it has. */
    private static String voters(Slipway slipway) {
        JsonNode quorum =
                run(slipway, "service", "kafka", "controllers", "--json").json();
        long voters = quorum.path("controllers").findValuesAsText("role").stream()
                .filter(role -> !role.equals("observer"))
                .count();
        return quorum.path("quorum").asText() + " " + voters;
    }

    private static String brokers(Slipway slipway) {
        return run(slipway, "service", "kafka", "endpoints", "broker")
                .out()
                .lines()
                .collect(Collectors.joining());
    }
}
