package io.slipway.universe.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.universe.kafka.access.Security;
import io.slipway.universe.kafka.quorum.KafkaIds;
import io.slipway.universe.kafka.quorum.Quorum;
import io.slipway.universe.kafka.quorum.Voter;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;

class ServerPropertiesTest {
    static final Map<String, String> ENVIRONMENT = Map.of(
            "MARATHON_APP_ID", "/kafka",
            "HOST", "127.0.0.2",
            "PORT_BROKER", "31000",
            "PORT_CONTROLLER", "31001",
            "PORT_HEALTH", "31002",
            "PORT_NAMED", "31003");

    private static NodeSettings node(String... more) {
        Map<String, String> environment = new HashMap<>(ENVIRONMENT);
        for (int i = 0; i < more.length; i += 2) {
            environment.put(more[i], more[i + 1]);
        }
        return NodeSettings.of(environment);
    }

    private static Properties rendered(NodeSettings node, Voter... voters) {
        return rendered(node, new Quorum(false, node.index() < voters.length, List.of(voters)));
    }

    private static Properties rendered(NodeSettings node, Quorum quorum) {
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(ServerProperties.render(
                    node, Security.of(Map.of(), "/kafka"), quorum, "r1", "/sandbox/data/logs")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return properties;
    }

    @Test
    void singleNodeIsItsOwnQuorum() {
        Properties properties = rendered(node(), new Voter(0, "127.0.0.2", 31001));
        assertThat(properties)
                .containsEntry("process.roles", "broker,controller")
                .containsEntry("node.id", "0")
                .containsEntry("controller.quorum.voters", "0@127.0.0.2:31001")
                .containsEntry(
                        "listeners", "PLAINTEXT://127.0.0.2:31000,NAMED://127.0.0.2:31003,CONTROLLER://127.0.0.2:31001")
                .containsEntry(
                        "advertised.listeners",
                        "PLAINTEXT://127.0.0.2:31000,NAMED://kafka-0-broker.kafka.autoip.dcos.thisdcos.directory:9092")
                .containsEntry("log.dirs", "/sandbox/data/logs")
                .containsEntry("broker.rack", "r1")
                .containsEntry("default.replication.factor", "1")
                .containsEntry("log.flush.interval.messages", "1")
                .containsEntry("offsets.topic.replication.factor", "1")
                .containsEntry("min.insync.replicas", "1")
                .containsEntry("log.cleaner.dedupe.buffer.size", Integer.toString(16 << 20));
    }

    @Test
    void threeNodesHaveThreeReplicasOfWhichTwoMustBeInSync() {
        Properties properties = rendered(
                node("KAFKA_NODES", "3", "SLIPWAY_INSTANCE_INDEX", "1", "KAFKA_HEAP_MB", "128"),
                new Voter(0, "a", 1),
                new Voter(1, "b", 2),
                new Voter(2, "c", 3));
        assertThat(properties)
                .containsEntry("node.id", "1")
                .containsEntry("controller.quorum.voters", "0@a:1,1@b:2,2@c:3")
                .containsEntry("default.replication.factor", "3")
                .doesNotContainKey("log.flush.interval.messages")
                .containsEntry("min.insync.replicas", "2")
                .containsEntry("transaction.state.log.min.isr", "2")
                .containsEntry("share.coordinator.state.topic.replication.factor", "3")
                .containsEntry("log.cleaner.dedupe.buffer.size", Integer.toString(8 << 20));
    }

    @Test
    void instanceBeyondTheVotersIsABrokerOnly() {
        Properties properties = rendered(node("SLIPWAY_INSTANCE_INDEX", "1"), new Voter(0, "a", 1));
        assertThat(properties)
                .containsEntry("process.roles", "broker")
                .containsEntry("listeners", "PLAINTEXT://127.0.0.2:31000,NAMED://127.0.0.2:31003")
                .containsEntry("controller.quorum.voters", "0@a:1");
    }

    @Test
    void aDynamicQuorumHasAddressesToTry() {
        List<Voter> controllers = List.of(new Voter(0, "a", 1), new Voter(2, "c", 3));
        assertThat(rendered(node(), new Quorum(true, true, controllers)))
                .containsEntry("process.roles", "broker,controller")
                .containsEntry("controller.quorum.bootstrap.servers", "a:1,c:3")
                .doesNotContainKey("controller.quorum.voters");
    }

    @Test
    void userPropertiesOverrideOthers() {
        NodeSettings node = node("KAFKA_SERVER_PROPERTIES", "num.partitions=9\nlog.segment.bytes=1048576\n");
        assertThat(rendered(node, new Voter(0, "a", 1)))
                .containsEntry("num.partitions", "9")
                .containsEntry("log.segment.bytes", "1048576");
    }

    @Test
    void clusterIdIsDerivedFromTheAppId() {
        assertThat(KafkaIds.cluster("/kafka"))
                .isEqualTo(KafkaIds.cluster("/kafka"))
                .isNotEqualTo(KafkaIds.cluster("/other"))
                .matches("[A-Za-z0-9_][A-Za-z0-9_-]{21}");
    }

    @Test
    void reportsAllMissingVariablesAtOnce() {
        assertThatThrownBy(() -> NodeSettings.of(Map.of("KAFKA_NODES", "0")))
                .hasMessageContaining("MARATHON_APP_ID")
                .hasMessageContaining("HOST")
                .hasMessageContaining("PORT_BROKER")
                .hasMessageContaining("PORT_CONTROLLER")
                .hasMessageContaining("KAFKA_NODES is '0'");
    }

    @Test
    void clientsOfTheFixedNamesGetAddressesThatContainersReach() {
        assertThat(rendered(node("MARATHON_APP_ID", "/data/log")).getProperty("advertised.listeners"))
                .endsWith(":31000,NAMED://kafka-0-broker.datalog.autoip.dcos.thisdcos.directory:9092");
        assertThat(rendered(node("HOST", "10.0.0.4")))
                .containsEntry("advertised.listeners", "PLAINTEXT://10.0.0.4:31000,NAMED://10.0.0.4:31003");
    }

    @Test
    void theSecondPortRespectsTheUsersListeners() {
        assertThat(rendered(node(
                        "PORT_NAMED", "1", "KAFKA_SERVER_PROPERTIES", "listener.name.plaintext.max.connections=5")))
                .containsEntry("listener.name.named.max.connections", "5")
                .containsEntry("listener.name.plaintext.max.connections", "5");
        assertThat(rendered(node(
                                "PORT_NAMED",
                                "1",
                                "KAFKA_SERVER_PROPERTIES",
                                "listener.security.protocol.map=PLAINTEXT:SSL"))
                        .toString())
                .doesNotContain("NAMED");
    }
}
