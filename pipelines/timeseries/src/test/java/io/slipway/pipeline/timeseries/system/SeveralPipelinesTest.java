package io.slipway.pipeline.timeseries.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.pipeline.timeseries.http.ProgramStatus;
import io.slipway.pipeline.timeseries.http.Response;
import io.slipway.pipeline.timeseries.http.WebServer;
import io.slipway.pipeline.timeseries.settings.Settings;
import io.slipway.pipeline.timeseries.storage.cassandra.Keyspace;
import io.slipway.pipeline.timeseries.storage.cassandra.PointStore;
import io.slipway.pipeline.timeseries.storage.cassandra.StoreAddress;
import io.slipway.pipeline.timeseries.testing.ProgramProcess;
import io.slipway.testing.Checkout;
import io.slipway.testing.LongTest;
import io.slipway.testing.Part;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Installations beside a restored one that has not started, with real Kafka and Cassandra. Only the cluster's list of
 * apps is a fake.
 */
@ExtendWith(Servers.Extension.class)
@SystemTest(part = Part.SERVICES, shares = "timeseries-servers")
@LongTest(guards = "timeseries")
class SeveralPipelinesTest {
    private static final String GIVEN_KEYSPACE = "group";
    private static final String DEFAULTS = "group,keyspace";
    private static final String CRIMES =
            Checkout.path("pipelines/timeseries/sample/crimes-1000.csv").toString();

    private final Map<String, Object> apps = new ConcurrentHashMap<>();
    private final WebServer cluster = WebServer.start(
            new WebServer.Address("127.0.0.1", 0, List.of()),
            new ProgramStatus("cluster", InstantSource.system()),
            Map::of,
            request -> Response.json(200, Map.of("apps", apps.values())));
    private Servers servers;
    private String common;

    @TempDir
    Path folder;

    @BeforeEach
    void connect(Servers started) {
        servers = started;
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    /** No program of the first installation runs. */
    private void installFirst(String keyspace) throws IOException {
        common = keyspace;
        SavedKeyspace.loadAs(keyspace, servers);
        install("/first", "timeseries-points", GIVEN_KEYSPACE).close();
    }

    private Pipeline install(String name, String topic, String ownNames) {
        Map<String, String> variables =
                Map.of("KAFKA_TOPIC", topic, "CASSANDRA_KEYSPACE", common, "OWN_NAMES", ownNames);
        apps.put(name, Map.of("labels", Map.of("SLIPWAY_PACKAGE_GROUP", name), "env", variables));
        var pipeline = new Pipeline(
                folder, topic, servers.kafka().address(), servers.cassandra().address());
        variables.forEach(pipeline::with);
        return pipeline.with("KAFKA_GROUP", "")
                .with("MARATHON_APP_LABEL_SLIPWAY_PACKAGE_GROUP", name)
                .with("SLIPWAY_URL", "http://127.0.0.1:" + cluster.port());
    }

    /** Returns the keyspace and the warnings. */
    private static String expireAll(Pipeline pipeline) {
        try (ProgramProcess server = pipeline.with("RETENTION", "*=7d").start()) {
            server.process().awaitOutput("points beyond their retention were removed", Pipeline.LONG);
            return server.awaitReady().status().path("keyspace").asText() + " "
                    + server.http()
                            .get("/questions/show-warnings")
                            .path("reason")
                            .asText();
        }
    }

    /** Returns the consumer group. */
    private static String consume(Pipeline pipeline) {
        try (ProgramProcess sink = pipeline.start().awaitReady()) {
            Pipeline.awaitCaughtUp(sink);
            return sink.status().path("group").asText();
        }
    }

    private boolean has(String keyspace, String metric) {
        var settings = new Settings(
                new String[0],
                Map.of("CASSANDRA_CONTACT_POINTS", servers.cassandra().address(), "CASSANDRA_KEYSPACE", keyspace));
        try (PointStore store = PointStore.open(StoreAddress.from(settings))) {
            return store.hasPoints(metric);
        }
    }

    @Test
    void retentionSparesAnotherInstallationInTheKeyspaceUntilItIsNamed() throws IOException {
        installFirst("shared");
        try (Pipeline second = install("/second", "timeseries-points", GIVEN_KEYSPACE)) {
            assertThat(expireAll(second)).contains("retention.also-for=/first");
            assertThat(has(common, "meter")).isTrue();

            assertThat(expireAll(second.with("RETENTION_ALSO_FOR", "/first"))).isEqualTo("shared {\"warnings\":[]}");
            assertThat(has(common, "meter")).isFalse();
        }
    }

    @Test
    void aNewInstallationBeginsWithTheRulesOfThePointsThatItFinds() throws IOException {
        installFirst("kept");
        try (Pipeline again = install("/first", "timeseries-points", GIVEN_KEYSPACE)) {
            again.with("SLIPWAY_INSTALLATION", "second").with("RETENTION", "*=7d");
            try (ProgramProcess server = again.start()) {
                assertThat(server.process().exitCode(Pipeline.LONG)).isEqualTo(2);
                assertThat(server.process().output())
                        .containsPattern("would delete [0-9,]+ points of .*meter")
                        .contains("update timeseries --app-id /first --yes --set 'retention.rules='");
            }
            assertThat(has(common, "meter")).isTrue();

            expireAll(again.with("RETENTION", "").migrated());
            assertThat(has(common, "meter")).isFalse();
        }
    }

    @Test
    void theMigrationWaitsWhileAnOldProgramCanWriteRows() throws IOException {
        installFirst("old_writer");
        try (WebServer old = WebServer.start(
                        new WebServer.Address("127.0.0.1", 0, List.of()),
                        new ProgramStatus("sink", InstantSource.system()),
                        () -> Map.of("version", "0.2.0"),
                        request -> Response.error(404, "unknown path"));
                Pipeline second = install("/second", "other", GIVEN_KEYSPACE);
                Keyspace keyspace = Keyspace.open(second.address())) {
            Object stopped = apps.get("/first");
            ObjectNode running = new ObjectMapper().valueToTree(stopped);
            running.putArray("tasks")
                    .addObject()
                    .put("appId", "/first/sink")
                    .put("host", "127.0.0.1")
                    .putArray("ports")
                    .add(old.port());
            apps.put("/first", running);

            ProgramProcess server = second.start().awaitHealthy();

            assertThat(server.http().get("/questions/show-warnings").toString())
                    .contains(
                            "cannot be migrated yet: a task of /first/sink runs Slipway 0.2.0", "app stop /first/sink");
            assertThat(server.http().get("/ready").path("ready").asBoolean()).isFalse();
            assertThatThrownBy(() -> PointStore.open(second.address())).hasMessageContaining("is not migrated yet");

            apps.put("/first", stopped);
            server.await(
                    "it is done",
                    Pipeline.LONG,
                    () -> server.status().path("done").asBoolean());
            assertThat(keyspace.tables()).doesNotContain("points");
            assertThat(server.http().get("/questions/show-warnings").toString()).doesNotContain("migrated");
        }
    }

    @Test
    void retentionSparesHiddenAndRemovedInstallations() throws IOException {
        installFirst("hidden");
        Object first = apps.remove("/first");
        try (Pipeline second = install("/second", "other", GIVEN_KEYSPACE)) {
            assertThat(expireAll(second)).contains("also-for=topic:timeseries-points\"");
            apps.put("/first", first);
            second.migrated();
            apps.remove("/first");
            assertThat(expireAll(second)).contains("also-for=/first\"");
            assertThat(has(common, "meter")).isTrue();
        }
    }

    @Test
    void aNewInstallationHasItsOwnKeyspaceAndGroupAlsoOnTheTopicOfAnother() throws IOException {
        installFirst("beside");
        install("/first", "timeseries-points", GIVEN_KEYSPACE).withTables().close();
        try (Pipeline second = install("/new-one", "fresh", DEFAULTS)) {
            second.migrated().send(CRIMES);
            assertThat(consume(second)).isEqualTo("timeseries-sink-timeseries_new_one");
            try (Pipeline third = install("/third", "fresh", DEFAULTS)) {
                consume(third);
                assertThat(Pipeline.counts(third.start().awaitReady(), "crimes", "type").values().stream()
                                .mapToLong(count -> count)
                                .sum())
                        .isEqualTo(1000);
            }
            apps.remove("/third");

            assertThat(expireAll(second)).isEqualTo("timeseries_new_one {\"warnings\":[]}");
            assertThat(has("timeseries_new_one", "crimes")).isFalse();
            assertThat(has("timeseries_third", "crimes")).isTrue();
            assertThat(has(common, "crimes")).isTrue();
        }
    }

    @Test
    void aRecordedInstallationFindsItsKeyspaceAndGroupAfterAnUninstall() throws IOException {
        installFirst("returning");
        try (Pipeline before = install("/again", "sensors", GIVEN_KEYSPACE)) {
            assertThat(consume(before)).isEqualTo("timeseries-sink");
        }
        try (Pipeline again = install("/again", "sensors", DEFAULTS)) {
            assertThat(expireAll(again)).startsWith("returning ").contains("also-for=/first\"");
            assertThat(consume(again)).isEqualTo("timeseries-sink");
        }
        try (Pipeline recorded = install("/first", "changed", DEFAULTS)) {
            assertThat(Pipeline.counts(recorded.start().awaitReady(), "orders", "shop"))
                    .isEqualTo(Map.of("a", 1L, "b", 1L));
        }
    }
}
