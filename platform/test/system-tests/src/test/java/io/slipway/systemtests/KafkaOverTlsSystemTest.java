package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.http.HttpRequest;
import io.slipway.testing.Checkout;
import io.slipway.testing.LongTest;
import io.slipway.testing.Ports;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.IntegerSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kafka with TLS and users, on a cluster with TLS and logins, as the installer sets it up. */
@LongTest(guards = {"kafka", "autoscale"})
@SystemTest
class KafkaOverTlsSystemTest {
    private static final Duration SOON = Duration.ofSeconds(90);
    private static final Path CERTIFICATES =
            Checkout.path("universe-packages/kafka/src/test/resources/io/slipway/universe/kafka/access");

    @TempDir
    Path folder;

    @Test
    void isOperatedAndScalesItsConsumers() throws Exception {
        try (TlsCluster cluster = new TlsCluster(folder)) {
            cluster.start("1h", "cpus:2;mem:2048;disk:20000;" + Ports.forTasks());
            Path password = Files.writeString(folder.resolve("password"), "a password of the test");
            Map.of(
                            "admin", password,
                            "tls/certificate", CERTIFICATES.resolve("first.pem"),
                            "tls/key", CERTIFICATES.resolve("first.key"),
                            "tls/ca", CERTIFICATES.resolve("ca.pem"))
                    .forEach((name, file) ->
                            cluster.cli("secret", "create", "kafka/" + name, "--value-file", file.toString()));
            Path options = Files.writeString(folder.resolve("options.json"), """
                {"node":{"heap":128,"mem":384},"security":{"admin-password":"kafka/admin","tls":"kafka/tls"}}""");
            cluster.cli("package", "install", "kafka", "--options", options.toString(), "--wait");

            cluster.cli("service", "kafka", "user", "create", "alice", "--read", "orders");
            leaveUnread(client(cluster, Files.readString(password)));
            cluster.cli("service", "kafka", "restart", "--wait");
            assertThat(cluster.cli("service", "kafka", "user", "list").out()).contains("alice");

            String app = """
                {"instances":0,"cpus":0.01,"mem":32,"cmd":"sleep 1000",
                 "autoscale":{"min":0,"max":9,"kafka":{"topic":"orders","group":"bill","lagPerInstance":25}}}""";
            assertThat(cluster.ask(HttpRequest.json("PUT", "/v2/apps/bill", app))
                            .status())
                    .isEqualTo(201);
            Slipway.await(
                    "three consumers",
                    SOON,
                    () -> cluster.ask(HttpRequest.get("/v2/apps/bill")).text().contains("\"tasksRunning\":3")
                            ? true
                            : null);
            assertThat(cluster.cli("app", "autoscale", "/bill").out()).contains("lag 70 in all");
        }
    }

    private static Map<String, Object> client(TlsCluster cluster, String password) throws IOException {
        String endpoint = cluster.ask(HttpRequest.get("/service/kafka/v1/endpoints/broker"))
                .text();
        return Map.of(
                "bootstrap.servers",
                Slipway.JSON.readTree(endpoint).at("/address/0").asText(),
                "security.protocol",
                "SASL_SSL",
                "ssl.truststore.type",
                "PEM",
                "ssl.truststore.certificates",
                Files.readString(CERTIFICATES.resolve("ca.pem")),
                "sasl.mechanism",
                "SCRAM-SHA-512",
                "sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"admin\" password=\""
                        + password + "\";");
    }

    /** 100 messages, of which the group has read 30. */
    private static void leaveUnread(Map<String, Object> config) throws Exception {
        try (Admin admin = Admin.create(config);
                KafkaProducer<Integer, Integer> producer =
                        new KafkaProducer<>(config, new IntegerSerializer(), new IntegerSerializer())) {
            admin.createTopics(List.of(new NewTopic("orders", 4, (short) 1)))
                    .all()
                    .get();
            for (int i = 0; i < 100; i++) {
                var unused = producer.send(new ProducerRecord<>("orders", 0, i, i));
            }
            producer.flush();
            admin.alterConsumerGroupOffsets("bill", Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(30)))
                    .all()
                    .get();
        }
    }
}
