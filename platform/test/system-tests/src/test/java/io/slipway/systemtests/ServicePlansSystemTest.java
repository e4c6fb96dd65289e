package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.testing.Await;
import io.slipway.testing.LongTest;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.IntegerSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A plan of a service goes on after its cluster was killed, and repeats no step. */
@SystemTest
@LongTest(guards = {"services", "kafka"})
class ServicePlansSystemTest {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final int NODES = 5;
    private static final String PLAN = "/service/data/db/v1/plans/restart";

    @TempDir
    static Path folder;

    private static Slipway slipway;

    @BeforeAll
    static void up() {
        slipway = Slipway.up(folder.resolve("home"));
    }

    @AfterAll
    static void down() {
        slipway.close();
    }

    private static JsonNode plan() {
        try {
            return Slipway.JSON.readTree(slipway.get(PLAN).body());
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static long steps(JsonNode plan, String status) {
        return plan.path("phases").findValues("steps").stream()
                .flatMap(steps -> steps.findValuesAsText("status").stream())
                .filter(status::equals)
                .count();
    }

    @Test
    void aRestartContinuesAfterTheClusterWasKilled() {
        String app =
                "{\"id\":\"/data/db\",\"instances\":" + NODES + ",\"cpus\":0.05,\"mem\":32,\"cmd\":\"sleep 1000\"}";
        assertThat(slipway.send("PUT", "/v2/apps/data/db", app).statusCode()).isLessThan(300);
        slipway.awaitRunning("data/db", NODES, SOON);
        Slipway.await(
                "the deployment to end",
                SOON,
                () -> slipway.json("/v2/deployments").isEmpty() ? true : null);

        assertThat(slipway.send("POST", PLAN + "/start", "{}").body()).contains("Received cmd: start");
        Slipway.await("a node to be restarted", SOON, () -> steps(plan(), "COMPLETE") > 0 ? true : null);
        slipway.kill();
        slipway.start();

        JsonNode ended = Slipway.await("the plan to be complete", SOON, () -> {
            JsonNode plan = plan();
            return plan.path("status").asText().equals("COMPLETE") ? plan : null;
        });
        assertThat(steps(ended, "COMPLETE")).isEqualTo(NODES);
        assertThat(slipway.running("data/db"))
                .as("each instance has its second task")
                .hasSize(NODES)
                .allMatch(task -> task.path("id").asText().endsWith("._app.2"));
        assertThat(slipway.get("/system/events?kind=service-plan-ended").body()).contains("/data/db");
    }

    @Test
    void aReplacedNodeKeepsItsNumberAndGetsAnEmptyVolume() throws IOException {
        String app = """
            {"id":"/disk","instances":2,"cpus":0.05,"mem":32,
             "cmd":"test -e data/mark || echo mark=$MESOS_TASK_ID > data/mark; cat data/mark; sleep 1000",
             "container":{"type":"MESOS","volumes":[
               {"containerPath":"data","mode":"RW","persistent":{"size":8}}]}}\
            """;
        assertThat(slipway.send("PUT", "/v2/apps/disk", app).statusCode()).isLessThan(300);
        slipway.awaitRunning("disk", 2, SOON);
        Slipway.await(
                "the deployment to end",
                SOON,
                () -> slipway.json("/v2/deployments").isEmpty() ? true : null);
        Map<Integer, String> before = awaitMarks();

        Slipway.Outcome restart = slipway.cli("service", "disk", "restart", "--wait");
        assertThat(restart.out()).as(restart.err()).startsWith("restart (serial) COMPLETE");
        assertThat(awaitMarks()).as("data is kept").isEqualTo(before);

        run("service", "disk", "pause", "disk-1");
        Slipway.await(
                "the node to be paused",
                SOON,
                () -> run("service", "disk", "pods").out().contains("PAUSED") ? true : null);
        assertThat(slipway.get("/service/disk/v1/health").statusCode()).isEqualTo(207);
        run("service", "disk", "resume", "disk-1");
        assertThat(awaitMarks()).as("data is kept").isEqualTo(before);
        Slipway.Outcome replace = slipway.cli("service", "disk", "replace", "disk-1", "--yes", "--wait");
        assertThat(replace.out()).as(replace.err()).startsWith("replace (serial) COMPLETE");

        Map<Integer, String> after = awaitMarks();
        assertThat(after.get(0)).isEqualTo(before.get(0));
        assertThat(after.get(1)).isNotEqualTo(before.get(1));
    }

    @Test
    void controllersOfKafkaJoinAndAreReplaced() throws Exception {
        run("package", "install", "kafka", "--wait", "--set", "node.heap=128", "--set", "node.mem=384");
        assertThat(voters()).isEqualTo("dynamic [0]");

        run("service", "kafka", "topic", "create", "kept", "--partitions", "1", "--replicas", "1");
        assertThat(slipway.cli("package", "update", "kafka", "--set=node.mem=99000000")
                        .err())
                .contains("would not fit where its data is");

        run("package", "update", "kafka", "--wait", "--set=node.count=3", "--set=node.mem=416", "--set=node.disk=4100");
        assertThat(voters()).isEqualTo("dynamic [0, 1, 2]");
        assertThat(slipway.json("/mesos/tasks").path("tasks"))
                .filteredOn(task -> task.path("name").asText().equals("kafka")
                        && task.path("state").asText().equals("TASK_RUNNING"))
                .extracting(task -> task.at("/resources/mem").asInt() + " "
                        + task.at("/resources/disk").asInt())
                .containsOnly("416 4100");
        run("service kafka plan start topic-replicas -p topic=kept -p replicas=3 -p throttle=1 --wait".split(" "));

        run("service", "kafka", "replace", "kafka-2", "--yes", "--wait");
        assertThat(voters()).isEqualTo("dynamic [0, 1, 2]");
        consumersFollowTheirLag();
        resetsTheirGroup();
        run("package", "uninstall", "kafka", "--wipe", "--yes");
    }

    /** 100 messages in one of two partitions, of which the group has read 30. */
    private static void consumersFollowTheirLag() throws Exception {
        String brokers = slipway.json("/service/kafka/v1/endpoints/broker")
                .at("/address/0")
                .asText();
        Map<String, Object> config = Map.of("bootstrap.servers", brokers);
        try (Admin admin = Admin.create(config);
                KafkaProducer<Integer, Integer> producer =
                        new KafkaProducer<>(config, new IntegerSerializer(), new IntegerSerializer())) {
            var kept = List.of(new ConfigResource(ConfigResource.Type.TOPIC, "kept"));
            assertThat(admin.describeConfigs(kept).all().get().values())
                    .as("the throttle ends with the move")
                    .allMatch(topic -> topic.get("leader.replication.throttled.replicas")
                            .value()
                            .isEmpty());
            admin.createTopics(List.of(new NewTopic("orders", 2, (short) 1)))
                    .all()
                    .get();
            // A leader that begins to serve between two batches refuses the first one forever.
            var last = Map.of(new TopicPartition("orders", 0), OffsetSpec.latest());
            Await.despiteErrors(
                    "the leader to serve",
                    SOON,
                    () -> !admin.listOffsets(last).all().get().isEmpty());
            for (int i = 0; i < 100; i++) {
                var unused = producer.send(new ProducerRecord<>("orders", 0, i, i));
            }
            producer.flush();
            admin.alterConsumerGroupOffsets("bill", Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(30)))
                    .all()
                    .get();
        }
        String app = """
            {"instances":0,"cpus":0.01,"mem":32,"cmd":"sleep 1000",
             "autoscale":{"min":0,"max":9,"kafka":{"topic":"orders","group":"bill","lagPerInstance":10}}}""";
        assertThat(slipway.send("PUT", "/v2/apps/bill", app).statusCode()).isEqualTo(201);
        slipway.awaitRunning("bill", 2, SOON);
        assertThat(slipway.get("/system/events?kind=autoscale-changed").body())
                .contains("lag 70 in all", "only 2 partitions");
        assertThat(slipway.send("DELETE", "/v2/apps/bill", "").statusCode()).isEqualTo(200);
    }

    private static void resetsTheirGroup() {
        run("service kafka group reset bill --to -10 --yes".split(" "));
        assertThat(run("service", "kafka", "group", "list").out()).containsPattern("bill +Empty +0 +80 +orders");
    }

    private static Slipway.Outcome run(String... command) {
        Slipway.Outcome outcome = slipway.cli(command);
        assertThat(outcome.exitCode()).as(outcome.out() + outcome.err()).isZero();
        return outcome;
    }

    /** The kind of the quorum, and the ids of its members. */
    private static String voters() throws IOException {
        JsonNode quorum = run("service", "kafka", "controllers", "--json").json();
        List<Integer> ids = new ArrayList<>();
        quorum.path("controllers").forEach(member -> {
            if (!member.path("role").asText().equals("observer")) {
                ids.add(member.path("id").asInt());
            }
        });
        return quorum.path("quorum").asText() + " " + ids.stream().sorted().toList();
    }

    private static Map<Integer, String> awaitMarks() {
        return Slipway.await("both nodes to write", SOON, () -> {
            Map<Integer, String> marks = marks();
            return marks.size() == 2 ? marks : null;
        });
    }

    /** What the running nodes have in their volumes, by index. Each prints it when it starts. */
    private static Map<Integer, String> marks() {
        Map<Integer, String> marks = new TreeMap<>();
        for (JsonNode task : slipway.running("disk")) {
            Slipway.Outcome log =
                    slipway.cli("app", "log", "/disk", "--task", task.path("id").asText());
            log.out()
                    .lines()
                    .filter(line -> line.contains("mark="))
                    .forEach(line ->
                            marks.put(task.path("instanceIndex").asInt(), line.substring(line.indexOf("mark="))));
        }
        return marks;
    }
}
