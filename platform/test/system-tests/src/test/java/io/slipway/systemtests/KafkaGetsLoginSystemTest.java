package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.runtime.web.KafkaLogin;
import io.slipway.testing.Checkout;
import io.slipway.testing.LongTest;
import io.slipway.testing.Part;
import io.slipway.testing.Ports;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A Kafka that is in use gets a login and TLS, while its clients keep writing. */
@LongTest(guards = "kafka")
@SystemTest(part = Part.SERVICES)
class KafkaGetsLoginSystemTest {
    private static final String UPDATE = "slipway package update kafka --wait --timeout 8m";
    private static final Path CERTIFICATES =
            Checkout.path("universe-packages/kafka/src/test/resources/io/slipway/universe/kafka/access");

    @TempDir
    Path folder;

    private TlsCluster cluster;
    private TypedCommands admin;
    private String brokers;

    @BeforeEach
    void start() throws IOException {
        assertThat(folder.toFile().setExecutable(true, false)).isTrue();
        cluster = new TlsCluster(folder);
        cluster.start("90d", "cpus:4;mem:4096;disk:20000;" + Ports.forTasks());
        admin = cluster.shell();
        admin.run("""
                slipway secret create kafka/tls/certificate --value-file %1$s/first.pem
                slipway secret create kafka/tls/key --value-file %1$s/first.key
                slipway secret create kafka/tls/ca --value-file %1$s/ca.pem
                """.formatted(CERTIFICATES));
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void threeNodesGetALoginAndLaterTls() throws IOException {
        install(3);
        try (KafkaWriter open = writer("open", Map.of())) {
            assertThat(admin.run(1, UPDATE + " --set security.login=true")).contains("security.keep-open=true");
            update("login=true", "keep-open=true");
            try (KafkaWriter plain = writer("plain", KafkaLogin.settings(password(), ""))) {
                open.awaitProgress();
                open.assertNothingWasLost(brokers);
                assertThat(admin.run("slipway app log kafka --lines 5000"))
                        .contains("a client at 127.0.0.1 still connects without SASL_PLAINTEXT");

                update("keep-open=false");
                assertRefused(Map.of());
                plain.awaitProgress();

                update("tls=kafka/tls", "keep-plain=true");
                assertRefused(Map.of());
                try (KafkaWriter encrypted = writer("encrypted", withTls())) {
                    plain.awaitProgress();
                    plain.assertNothingWasLost(brokers);

                    update("keep-plain=false");
                    assertRefused(KafkaLogin.settings(password(), ""));
                    encrypted.awaitProgress();
                    encrypted.assertNothingWasLost(brokers);
                }
            }
        }
    }

    @Test
    void oneNodeGetsBothAtOnce() throws IOException {
        install(1);
        try (KafkaWriter open = writer("open", Map.of())) {
            update("login=true", "tls=kafka/tls", "keep-open=true");
            open.awaitProgress();
            open.assertNothingWasLost(brokers);
        }
        try (KafkaWriter encrypted = writer("encrypted", withTls())) {
            update("keep-open=false");
            assertRefused(Map.of());
            assertRefused(KafkaLogin.settings(password(), ""));
            encrypted.awaitProgress();
            encrypted.assertNothingWasLost(brokers);
        }
        assertThat(admin.run(1, UPDATE + " --set security.login=false --set security.keep-open=true"))
                .contains("cannot be changed");
    }

    private void install(int nodes) {
        admin.run("slipway package install kafka --wait --set security.login=false"
                + " --set 'node.jvm-options=-XX:+UseSerialGC -XX:TieredStopAtLevel=1' --set metrics.enabled=false --set node.count="
                + nodes);
        brokers = String.join(
                ",", admin.run("slipway service kafka endpoints broker").strip().split("[,\\s]+"));
    }

    private void update(String... security) {
        try {
            admin.run(UPDATE + " --set security." + String.join(" --set security.", security));
        } catch (AssertionError e) {
            throw admin.withLog("kafka", e);
        }
    }

    private KafkaWriter writer(String topic, Map<String, String> security) {
        admin.run("slipway service kafka topic create " + topic);
        KafkaWriter writer = new KafkaWriter(brokers, topic, security);
        writer.awaitProgress();
        return writer;
    }

    private String password() {
        return admin.run("slipway secret get kafka/password").strip();
    }

    private Map<String, String> withTls() throws IOException {
        return KafkaLogin.settings(password(), Files.readString(CERTIFICATES.resolve("ca.pem")));
    }

    private void assertRefused(Map<String, String> security) {
        Map<String, Object> settings = new HashMap<>(security);
        settings.putAll(
                Map.of("bootstrap.servers", brokers, "default.api.timeout.ms", 8000, "request.timeout.ms", 2000));
        try (Admin client = Admin.create(settings)) {
            assertThatThrownBy(() -> client.listTopics().names().get()).hasCauseInstanceOf(TimeoutException.class);
        }
    }
}
