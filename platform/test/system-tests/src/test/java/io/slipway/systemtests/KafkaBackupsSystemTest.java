package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.runtime.files.FileTree;
import io.slipway.testing.Checkout;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Part;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The backups of a Kafka with three nodes, logins and TLS, and their restore into services of both sizes. */
@SystemTest(part = Part.SERVICES, defaultPorts = true)
@Needs(Need.RESTIC)
@LongTest(guards = {"volumes", "kafka"})
class KafkaBackupsSystemTest {
    private static final Duration LONG = Duration.ofMinutes(10);
    private static final String SMALL = " --wait --set node.heap=128 --set node.mem=384 --set node.cpus=0.2";
    private static final Path CERTIFICATES =
            Checkout.path("universe-packages/kafka/src/test/resources/io/slipway/universe/kafka/access");
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final List<TopicPartition> ALL = List.of(
            ORDERS,
            new TopicPartition("orders", 1),
            new TopicPartition("prices", 0),
            new TopicPartition("single", 0),
            new TopicPartition("single", 1),
            new TopicPartition("single", 2));

    @TempDir
    Path folder;

    private Slipway slipway;

    @AfterEach
    void stop() {
        if (slipway != null) {
            slipway.kill();
        }
        TaskProcesses.endAllBelow(folder);
    }

    private String cli(String words) {
        Slipway.Outcome done = slipway.cli(LONG, words.split(" "));
        assertThat(done.exitCode()).as(done.out() + done.err()).isZero();
        return done.out();
    }

    @Test
    void recordsKeepTheirOffsetsThroughARestoreTheLossOfAllNodesAndAnotherSize() throws Exception {
        slipway = Slipway.up(folder.resolve("home"));
        Map.of("certificate", "first.pem", "key", "first.key", "ca", "ca.pem")
                .forEach((name, file) ->
                        cli("secret create kafka/tls/" + name + " --value-file " + CERTIFICATES.resolve(file)));
        cli("package install kafka --set node.count=3 --set security.login=true --set security.tls=kafka/tls" + SMALL);
        cli("service kafka user create alice --read orders");
        Map<String, Object> client = client("admin");
        createTopics(client);
        write(client, "first");
        String key = " --key-file " + folder.resolve("key");
        assertThat(cli("backup schedule --cron @yearly --to " + folder.resolve("store") + key))
                .contains("1 of 1 backed up");
        write(client, "second");
        try (Admin admin = Admin.create(client)) {
            admin.deleteRecords(Map.of(ORDERS, RecordsToDelete.beforeOffset(1)))
                    .all()
                    .get();
            admin.alterConsumerGroupOffsets("billing", Map.of(ORDERS, new OffsetAndMetadata(7)))
                    .all()
                    .get();
        }
        List<String> saved = read(client, ALL);
        assertThat(saved).anyMatch(one -> one.contains("second")).noneMatch(one -> one.contains("aborted"));
        assertThat(cli("backup run")).contains("1 of 1 backed up");
        assertThat(cli("backup rehearse" + key)).containsPattern("/kafka .* restored +2 ");
        cli("backup fetch --output " + folder.resolve("first.backup"));

        cli("service kafka topic delete prices --yes");
        cli("service kafka topic create later");
        cli("backup volume restore /kafka --yes");
        assertRestored("kafka", client("admin"), saved, 3);
        assertThat(cli("app exec /kafka --instance 1 -- ls -R data/replaced")).contains("later-0");

        loseEverything();
        cli("backup volume restore --lost --yes");
        assertRestored("kafka", client("admin"), saved, 3);
        assertThat(read(client("alice"), List.of(ORDERS))).isNotEmpty().isSubsetOf(saved);
        assertThatThrownBy(() -> read(client("alice"), ALL)).isInstanceOf(TopicAuthorizationException.class);
        write(client("admin"), "third");
        assertThat(read(client("admin"), ALL)).containsAll(saved).anyMatch(one -> one.contains("third"));

        cli("package install kafka --set service.name=small" + SMALL);
        cli("backup volume restore /small --from /kafka --yes");
        String address = cli("service small endpoints broker").strip();
        assertRestored("small", Map.of("bootstrap.servers", address), saved, 1);
    }

    private void loseEverything() throws IOException {
        String node = slipway.json("/mesos/slaves").at("/slaves/0/id").asText();
        stop();
        FileTree.delete(slipway.home());
        Path home = folder.resolve("second");
        cli("restore " + folder.resolve("first.backup") + " --key-file " + folder.resolve("key") + " --home " + home);
        slipway = Slipway.up(home);
        cli("node remove --force --yes " + node);
    }

    private Map<String, Object> client(String user) throws IOException {
        String secret = user.equals("admin") ? "kafka/password" : "kafka/users/" + user;
        String[] command = {"service", "kafka", "user", "config", user, "--secret", secret};
        Properties settings = new Properties();
        settings.load(new StringReader(Slipway.await("the settings of " + user, LONG, () -> {
            Slipway.Outcome shown = slipway.cli(command);
            return shown.exitCode() == 0 ? shown.out() : null;
        })));
        return settings.stringPropertyNames().stream().collect(Collectors.toMap(name -> name, settings::get));
    }

    private static void createTopics(Map<String, Object> client) throws Exception {
        try (Admin admin = Admin.create(client)) {
            admin.createTopics(List.of(
                            new NewTopic("orders", 2, (short) 3).configs(Map.of("retention.ms", "987654321")),
                            new NewTopic("prices", 1, (short) 3).configs(Map.of("cleanup.policy", "compact")),
                            new NewTopic("single", 3, (short) 1)
                                    .configs(Map.of("message.timestamp.type", "LogAppendTime"))))
                    .all()
                    .get();
        }
    }

    /** Each partition gets three committed records, and then three aborted ones. */
    private static void write(Map<String, Object> client, String text) {
        Map<String, Object> settings = new HashMap<>(client);
        settings.put("transactional.id", "writer");
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            for (String value : List.of(text, "aborted")) {
                producer.beginTransaction();
                for (TopicPartition to : ALL) {
                    for (int i = 0; i < 3; i++) {
                        ProducerRecord<String, String> record =
                                new ProducerRecord<>(to.topic(), to.partition(), text + i, i == 2 ? null : value);
                        record.headers().add("number", new byte[] {(byte) i});
                        var _ = producer.send(record);
                    }
                }
                producer.flush();
                if (value.equals(text)) {
                    producer.commitTransaction();
                } else {
                    producer.abortTransaction();
                }
            }
        }
    }

    /** Reads to the end of each partition, which a missing marker of a transaction would prevent. */
    private static List<String> read(Map<String, Object> client, List<TopicPartition> partitions) {
        Map<String, Object> settings = new HashMap<>(client);
        settings.putAll(Map.of("isolation.level", "read_committed", "auto.offset.reset", "earliest"));
        List<String> all = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(partitions);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            Slipway.await("the end of all partitions", LONG, () -> {
                consumer.poll(Duration.ofMillis(500))
                        .forEach(one -> all.add(one.topic() + "-" + one.partition() + "@" + one.offset() + " "
                                + one.timestampType() + one.timestamp() + " " + one.key() + "=" + one.value() + " "
                                + one.headers()));
                return partitions.stream().allMatch(one -> consumer.position(one) >= ends.get(one)) ? true : null;
            });
        }
        return all.stream().sorted().toList();
    }

    private void assertRestored(String service, Map<String, Object> client, List<String> saved, int nodes)
            throws Exception {
        Slipway.await("the restored topics, in sync", LONG, () -> {
            String topics = slipway.cli("service", service, "topic", "list").out();
            return topics.matches("(?s).*orders +2 +" + nodes + " [^\\n]*yes.*prices +1 +" + nodes + " [^\\n]*yes.*")
                    ? true
                    : null;
        });
        assertThat(read(client, ALL)).isEqualTo(saved);
        try (Admin admin = Admin.create(client)) {
            assertThat(admin.listTopics().names().get()).containsExactlyInAnyOrder("orders", "prices", "single");
            assertThat(admin.listConsumerGroupOffsets("billing")
                            .partitionsToOffsetAndMetadata()
                            .get()
                            .get(ORDERS)
                            .offset())
                    .isEqualTo(7);
            ConfigResource orders = new ConfigResource(ConfigResource.Type.TOPIC, "orders");
            var settings = admin.describeConfigs(List.of(orders)).all().get().get(orders);
            assertThat(settings.get("retention.ms").value()).isEqualTo("987654321");
            assertThat(settings.get("min.insync.replicas").value()).isEqualTo(nodes == 1 ? "1" : "2");
            Slipway.await("all controllers", LONG, () -> {
                var quorum = admin.describeMetadataQuorum()
                        .quorumInfo()
                        .toCompletionStage()
                        .toCompletableFuture();
                return quorum.join().voters().size() == nodes ? true : null;
            });
        }
    }
}
