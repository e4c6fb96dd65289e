package io.slipway.universe.checks;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Part;
import io.slipway.testing.SystemTest;
import io.slipway.universe.kafka.access.BrokerConnection;
import io.slipway.universe.kafka.operation.ControllerRegistrations;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FeatureMetadata;
import org.apache.kafka.clients.admin.SupportedVersionRange;
import org.apache.kafka.common.Node;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real Kafka node whose cluster was founded by an earlier release. */
@SystemTest(part = Part.SERVICES)
class KafkaUpgradeSystemTest {
    private static final String FEATURE = "metadata.version";

    /** What the earlier release left: storage with its levels, and the record of a quorum of one node. */
    private static final String STORED_BY_AN_EARLIER_RELEASE = """
        test -d data/logs || {
          printf '%s\\n' node.id=0 process.roles=broker,controller log.dirs=data/logs \
            controller.listener.names=CONTROLLER listeners=PLAINTEXT://:1,CONTROLLER://:2 \
            advertised.listeners=PLAINTEXT://127.0.0.1:1,CONTROLLER://$HOST:$PORT_CONTROLLER \
            controller.quorum.bootstrap.servers=$HOST:$PORT_CONTROLLER > earlier.properties
          java -cp 'kafka/*' kafka.tools.StorageTool format --standalone --release-version 4.2 \
            --cluster-id PtuaR9j3jH3UezDkjHq2rQ --config earlier.properties
          printf 'stage=dynamic\\ncontroller=true\\n' > data/slipway-quorum
        }
        """;

    @TempDir
    Path folder;

    private static FeatureMetadata features(PackagedNode node) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", node.endpoint("broker")))) {
            return admin.describeFeatures().featureMetadata().get();
        }
    }

    private static short level(PackagedNode node) throws Exception {
        return features(node).finalizedFeatures().get(FEATURE).maxVersionLevel();
    }

    @Test
    void featuresAreRaisedAlthoughARemovedControllerDidNotSupportThem() throws Exception {
        try (Cluster cluster = new Cluster(folder)) {
            PackagedNode node =
                    cluster.install("kafka", "{'node':{'heap':128,'mem':384}}").get(0);
            node.app()
                    .put(
                            "cmd",
                            STORED_BY_AN_EARLIER_RELEASE
                                    + node.app().path("cmd").asText());
            cluster.start(node);
            node.awaitHealthy();
            short old = level(node);
            short latest = features(node).supportedFeatures().get(FEATURE).maxVersion();
            assertThat(old).isLessThan(latest);

            Map<String, SupportedVersionRange> earlier = features(node).supportedFeatures().entrySet().stream()
                    .collect(Collectors.toMap(
                            Map.Entry::getKey,
                            feature -> feature.getKey().equals(FEATURE)
                                    ? new SupportedVersionRange(
                                            feature.getValue().minVersion(), old)
                                    : feature.getValue()));
            new ControllerRegistrations(new BrokerConnection(node.endpoint("controller"), Map.of()))
                    .replace(new Node(2, "127.0.0.1", 1), earlier);
            for (String operation : List.of("check-features", "upgrade-features")) {
                assertThat(cluster.run(node, operation, Map.of()))
                        .startsWith("FAILED: ")
                        .contains("Controller 2 only supports versions");
            }
            assertThat(level(node)).isEqualTo(old);

            assertThat(cluster.run(node, "forget-removed-nodes", Map.of())).endsWith(": 2");
            assertThat(cluster.run(node, "check-features", Map.of())).startsWith("can be raised: ");
            assertThat(cluster.run(node, "upgrade-features", Map.of()))
                    .contains(FEATURE + " from " + old + " to " + latest);
            assertThat(level(node)).isEqualTo(latest);
        }
    }
}
