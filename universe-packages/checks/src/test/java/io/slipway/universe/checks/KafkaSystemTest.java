package io.slipway.universe.checks;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Await;
import io.slipway.testing.LongTest;
import io.slipway.testing.Part;
import io.slipway.testing.SystemTest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real Kafka nodes from the package's template. */
@SystemTest(part = Part.SERVICES)
@LongTest(guards = "kafka")
class KafkaSystemTest {
    private static final String SMALL = "'heap':128,'mem':384";

    @TempDir
    Path folder;

    private static String bootstrap(List<PackagedNode> nodes) {
        return nodes.stream().map(node -> node.endpoint("broker")).collect(Collectors.joining(","));
    }

    private static KafkaProducer<String, String> producer(String bootstrap) {
        return new KafkaProducer<>(
                Map.of(
                        "bootstrap.servers", bootstrap,
                        "acks", "all",
                        "enable.idempotence", "true",
                        "max.block.ms", "120000",
                        "delivery.timeout.ms", "240000"),
                new StringSerializer(),
                new StringSerializer());
    }

    private static List<Future<RecordMetadata>> send(
            String topic, KafkaProducer<String, String> producer, int from, int to) {
        List<Future<RecordMetadata>> sent = new ArrayList<>();
        for (int i = from; i < to; i++) {
            sent.add(producer.send(new ProducerRecord<>(topic, Integer.toString(i), Integer.toString(i))));
        }
        producer.flush();
        return sent;
    }

    private static void assertAll(List<Future<RecordMetadata>> sent) throws ExecutionException, InterruptedException {
        for (Future<RecordMetadata> each : sent) {
            assertThat(each.get().hasOffset()).isTrue();
        }
    }

    private static Set<Integer> stored(String topic, String bootstrap, int atLeast) {
        Set<Integer> values = new TreeSet<>();
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                Map.of(
                        "bootstrap.servers",
                        bootstrap,
                        "auto.offset.reset",
                        "earliest",
                        "default.api.timeout.ms",
                        "120000"),
                new StringDeserializer(),
                new StringDeserializer())) {
            List<TopicPartition> partitions = consumer.partitionsFor(topic).stream()
                    .map(info -> new TopicPartition(topic, info.partition()))
                    .toList();
            consumer.assign(partitions);
            long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(3);
            while (values.size() < atLeast && System.nanoTime() < end) {
                consumer.poll(Duration.ofMillis(500)).forEach(each -> values.add(Integer.parseInt(each.value())));
            }
        }
        return values;
    }

    @Test
    void singleNodeKeepsItsRecordsAfterAKillAndDrainsOnSigterm() throws Exception {
        try (Cluster cluster = new Cluster(folder)) {
            List<PackagedNode> nodes = cluster.install("kafka", "{'node':{" + SMALL + "}}");
            PackagedNode node = nodes.get(0);
            cluster.start(node);
            node.awaitHealthy();
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap(nodes)))) {
                createTopic(admin, new NewTopic("t", 3, (short) 1));
            }
            try (KafkaProducer<String, String> producer = producer(bootstrap(nodes))) {
                assertAll(send("t", producer, 0, 1000));
            }
            node.kill();
            cluster.start(node);
            node.awaitHealthy();
            try (KafkaProducer<String, String> producer = producer(bootstrap(nodes))) {
                assertAll(send("t", producer, 1000, 1100));
            }
            assertThat(stored("t", bootstrap(nodes), 1100)).hasSize(1100);
            assertThat(cluster.run(node, "topic-create", Map.of("topic", "t", "partitions", "3")))
                    .isEqualTo("the topic t exists");
            assertThat(cluster.run(
                            node,
                            "topic-create",
                            Map.of("topic", "t", "partitions", "6", "config", "cleanup.policy=compact")))
                    .startsWith("the topic t exists; warning")
                    .contains("keeps cleanup.policy=delete instead of compact, partitions=3 instead of 6");
            assertThat(node.stop()).isEqualTo(143);
            PackagedNode stranger =
                    cluster.withDataOf("kafka", "{'node':{" + SMALL + "},'service':{'name':'other'}}", 0);
            cluster.start(stranger);
            assertThat(stranger.exit()).isEqualTo(1);
            assertThat(stranger.log()).contains("of another app");
        }
    }

    @Test
    void existingClusterAppliesChangedMinInSyncReplicas() throws Exception {
        try (Cluster cluster = new Cluster(folder)) {
            PackagedNode node =
                    cluster.install("kafka", "{'node':{" + SMALL + "}}").get(0);
            cluster.start(node);
            node.awaitHealthy();
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", node.endpoint("broker")))) {
                createTopic(admin, new NewTopic("t", 1, (short) 1));
                assertThat(minInSync(admin)).isEqualTo("1");
            }
            assertThat(node.stop()).isEqualTo(143);
            // The line alone has no effect: the cluster has stored its own value at its first start.
            PackagedNode updated = cluster.withDataOf(
                    "kafka", "{'node':{" + SMALL + "},'kafka':{'server-properties':'min.insync.replicas=2'}}", 0);
            cluster.start(updated);
            updated.awaitHealthy();
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", updated.endpoint("broker")))) {
                long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
                String value = minInSync(admin);
                while (!value.equals("2") && System.nanoTime() < end) {
                    value = minInSync(admin);
                }
                assertThat(value).as(updated.log()).isEqualTo("2");
            }
            Await.until(
                    "the node to log the new value",
                    () -> updated.log().contains("min.insync.replicas of the cluster is 2"));
        }
    }

    private static String minInSync(Admin admin) throws Exception {
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, "t");
        return admin.describeConfigs(List.of(topic))
                .all()
                .get()
                .get(topic)
                .get("min.insync.replicas")
                .value();
    }

    @Test
    void threeNodesSurviveTheLossOfTheirLeaderAndOfItsData() throws Exception {
        try (Cluster cluster = new Cluster(folder)) {
            List<PackagedNode> nodes = cluster.install("kafka", "{'node':{'count':3," + SMALL + "}}");
            for (PackagedNode node : nodes) {
                cluster.start(node);
            }
            for (PackagedNode node : nodes) {
                node.awaitHealthy();
            }
            int leader;
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap(nodes)))) {
                createTopic(admin, new NewTopic("t", 1, (short) 3));
                assertAll(sendOnce("t", nodes, 0, 500));
                leader = description(admin).partitions().get(0).leader().id();
                nodes.get(leader).kill();
                assertAll(sendOnce("t", nodes, 500, 1000));
                cluster.start(nodes.get(leader));
                nodes.get(leader).awaitHealthy();
            }
            assertThat(stored("t", nodes.get(leader).endpoint("broker"), 1000)).hasSize(1000);

            PackagedNode lost = nodes.get(leader);
            lost.kill();
            PackagedNode fresh = cluster.replace(lost);
            cluster.start(fresh);
            fresh.awaitHealthy();
            List<PackagedNode> now = new ArrayList<>(nodes);
            now.set(leader, fresh);
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", fresh.endpoint("broker")))) {
                assertThat(description(admin).partitions().get(0).isr())
                        .as("a node is healthy once it is in sync")
                        .hasSize(3);
                admin.deleteTopics(List.of("t")).all().get();
                createTopic(admin, new NewTopic("u", 6, (short) 1));
            }
            assertAll(sendOnce("u", now, 0, 600));
            assertThat(cluster.scaleIn(now.remove(2), 2)).isEqualTo(143);
            assertThat(stored("u", bootstrap(now), 600))
                    .as("records with a single replica")
                    .hasSize(600);
        }
    }

    /**
     * Waits until the leaders serve: before that, a producer's second batch may be accepted before the first, which is
     * then refused forever.
     */
    private static void createTopic(Admin admin, NewTopic topic) throws Exception {
        admin.createTopics(List.of(topic)).all().get();
        Map<TopicPartition, OffsetSpec> last = IntStream.range(0, topic.numPartitions())
                .boxed()
                .collect(Collectors.toMap(
                        number -> new TopicPartition(topic.name(), number), number -> OffsetSpec.latest()));
        long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        while (true) {
            try {
                admin.listOffsets(last).all().get();
                return;
            } catch (ExecutionException e) { // this broker does not know the topic yet
                if (!(e.getCause() instanceof RetriableException) || System.nanoTime() > end) {
                    throw e;
                }
            }
        }
    }

    private static List<Future<RecordMetadata>> sendOnce(String topic, List<PackagedNode> nodes, int from, int to) {
        try (KafkaProducer<String, String> producer = producer(bootstrap(nodes))) {
            return send(topic, producer, from, to);
        }
    }

    private static TopicDescription description(Admin admin) throws Exception {
        return admin.describeTopics(List.of("t")).allTopicNames().get().get("t");
    }
}
