package io.slipway.universe.checks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.testing.Checkout;
import io.slipway.testing.Part;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real Kafka node with users and TLS. */
@SystemTest(part = Part.SERVICES)
class KafkaSecuritySystemTest {
    /** A certificate for this machine, its key, and the authority that has issued it. */
    private static final Path CERTIFICATES =
            Checkout.path("universe-packages/kafka/src/test/resources/io/slipway/universe/kafka/access");

    @TempDir
    Path folder;

    private static KafkaProducer<byte[], byte[]> producer(PackagedNode node, String user, String password)
            throws IOException {
        return new KafkaProducer<>(
                Map.of(
                        "bootstrap.servers",
                        node.endpoint("broker"),
                        "security.protocol",
                        "SASL_SSL",
                        "ssl.truststore.type",
                        "PEM",
                        "ssl.truststore.certificates",
                        Files.readString(CERTIFICATES.resolve("ca.pem")),
                        "sasl.mechanism",
                        "SCRAM-SHA-512",
                        "sasl.jaas.config",
                        "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"" + user
                                + "\" password=\"" + password + "\";"),
                new ByteArraySerializer(),
                new ByteArraySerializer());
    }

    private static void send(PackagedNode node, String user, String password, String topic) throws Exception {
        try (KafkaProducer<byte[], byte[]> producer = producer(node, user, password)) {
            producer.send(new ProducerRecord<>(topic, new byte[100])).get();
        }
    }

    @Test
    void usersMayOnlyDoWhatTheyWereGiven() throws Exception {
        try (Cluster cluster = new Cluster(folder)) {
            cluster.secret("kafka/tls/certificate", Files.readString(CERTIFICATES.resolve("first.pem")));
            cluster.secret("kafka/tls/key", Files.readString(CERTIFICATES.resolve("first.key")));
            cluster.secret("kafka/tls/ca", Files.readString(CERTIFICATES.resolve("ca.pem")));
            PackagedNode node = cluster.install(
                            "kafka",
                            "{'node':{'heap':128,'mem':384},"
                                    + "'security':{'admin-password':'kafka/admin','tls':'kafka/tls'}}")
                    .get(0);
            cluster.start(node);
            node.awaitHealthy();
            send(node, "admin", PackagedNode.SECRET, "private");

            cluster.secret("kafka/users/alice", "first");
            Map<String, String> alice =
                    Map.of("user", "alice", "secret", "kafka/users/alice", "access", "true", "write", "orders");
            assertThat(cluster.run(node, "user-set", alice)).isEqualTo("created the user alice");
            send(node, "alice", "first", "orders");
            assertThatThrownBy(() -> send(node, "alice", "first", "private"))
                    .hasRootCauseInstanceOf(TopicAuthorizationException.class);
            assertThatThrownBy(() -> send(node, "alice", "wrong", "orders"))
                    .hasRootCauseInstanceOf(SaslAuthenticationException.class);
            assertThatThrownBy(() -> send(node, "eve", "first", "orders"))
                    .hasRootCauseInstanceOf(SaslAuthenticationException.class);

            aliceIsChangedAndDeleted(cluster, node);
            assertThat(cluster.run(node, "forget-removed-nodes", Map.of()))
                    .as("it may also talk to the controller")
                    .isEqualTo("no removed node is registered");
            assertThat(cluster.run(node, "user-set", Map.of("user", "alice", "access", "true")))
                    .contains("there is no user 'alice'");
            assertThat(cluster.run(node, "user-set", Map.of("user", "bob", "secret", "kafka/none")))
                    .contains("there is no secret 'kafka/none'");
            assertThat(cluster.run(node, "user-delete", Map.of("user", "bob"))).contains("there is no user 'bob'");
            node.kill(); // a running broker renames files, which fails a walk
            assertThat(files(folder))
                    .noneMatch(text -> text.contains(PackagedNode.SECRET) || text.contains("storedKey"));
        }
    }

    private static void aliceIsChangedAndDeleted(Cluster cluster, PackagedNode node) throws Exception {
        Map<String, String> payments = Map.of("user", "alice", "access", "true", "write", "payments");
        assertThat(cluster.run(node, "user-set", payments)).isEqualTo("changed the user alice");
        send(node, "alice", "first", "payments");
        assertThatThrownBy(() -> send(node, "alice", "first", "orders"))
                .hasRootCauseInstanceOf(TopicAuthorizationException.class);
        cluster.secret("kafka/users/alice", "second");
        Map<String, String> password = Map.of("user", "alice", "secret", "kafka/users/alice");
        assertThat(cluster.run(node, "user-set", password)).isEqualTo("changed the user alice");
        send(node, "alice", "second", "payments");
        assertThatThrownBy(() -> send(node, "alice", "first", "payments"))
                .hasRootCauseInstanceOf(SaslAuthenticationException.class);
        assertThat(cluster.run(node, "user-delete", Map.of("user", "alice"))).isEqualTo("deleted the user alice");
        assertThatThrownBy(() -> send(node, "alice", "second", "payments"))
                .hasRootCauseInstanceOf(SaslAuthenticationException.class);
    }

    private static List<String> files(Path folder) throws IOException {
        try (var all = Files.walk(folder)) {
            return all.filter(file -> file.toString().matches(".*(log|properties)"))
                    .filter(Files::isRegularFile)
                    .map(file -> {
                        try {
                            return Files.readString(file, StandardCharsets.ISO_8859_1); // also segments of topics
                        } catch (IOException e) {
                            throw new java.io.UncheckedIOException(e);
                        }
                    })
                    .toList();
        }
    }
}
