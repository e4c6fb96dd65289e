package io.slipway.universe.kafkaconnect;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WorkerSettingsTest {
    private static Map<String, String> properties(String client, String more) {
        return WorkerSettings.of(Map.of(
                        "MARATHON_APP_ID",
                        "/shop/connect",
                        "HOST",
                        "host",
                        "PORT_REST",
                        "1",
                        "PORT_HEALTH",
                        "2",
                        "CONNECT_KAFKA_PASSWORD",
                        "passed",
                        "CONNECT_KAFKA_CLIENT",
                        client,
                        "CONNECT_WORKER_PROPERTIES",
                        more))
                .properties("now:1", "proof", Map.of());
    }

    @Test
    void allClientsGetTheLoginAndThePresentBrokers() {
        Map<String, String> all = properties("bootstrap.servers=old:1\nssl.truststore.certificates=a\\nb", "");

        for (String client : List.of("", "producer.", "consumer.", "admin.")) {
            assertThat(all)
                    .containsEntry(client + "bootstrap.servers", "now:1")
                    .containsEntry(client + "ssl.truststore.certificates", "a\nb");
        }
        assertThat(all)
                .containsEntry("group.id", "shop.connect")
                .containsEntry("offset.storage.topic", "shop.connect.offset");
    }

    @Test
    void thePasswordOfKafkaIsOnlyUsedWithoutOwnSettings() {
        assertThat(properties("", "").get("producer.sasl.jaas.config")).contains("\"admin\"", "\"passed\"");
        assertThat(properties("security.protocol=SSL", "")).doesNotContainKey("producer.sasl.jaas.config");
    }

    @Test
    void theUsersLinesDoNotOpenTheApi() {
        assertThat(properties(
                        "",
                        "group.id=g\nrest.extension.classes=Own\nconnect.protocol=eager\nadmin.listeners=http://:1"))
                .containsEntry("group.id", "g")
                .containsEntry("rest.extension.classes", RestGuard.class.getName() + ",Own")
                .containsEntry("connect.protocol", "sessioned")
                .doesNotContainKey("admin.listeners");
    }

    @Test
    void classesAreSearchedForAPluginWithoutAList(@TempDir Path folder) throws IOException {
        jar(folder.resolve("new/lib"), "META-INF/services/org.apache.kafka.connect.sink.SinkConnector");
        assertThat(PluginFolder.settings(folder)).containsEntry("plugin.discovery", "service_load");
        jar(folder.resolve("old"), "Old.class");
        assertThat(PluginFolder.settings(folder)).containsEntry("plugin.discovery", "hybrid_warn");
    }

    private static void jar(Path folder, String entry) throws IOException {
        try (ZipOutputStream zip = new ZipOutputStream(
                Files.newOutputStream(Files.createDirectories(folder).resolve("a.jar")))) {
            zip.putNextEntry(new ZipEntry(entry));
        }
    }
}
