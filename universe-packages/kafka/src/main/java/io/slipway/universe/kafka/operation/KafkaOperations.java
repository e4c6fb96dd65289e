package io.slipway.universe.kafka.operation;

import io.slipway.runtime.time.Clock;
import io.slipway.universe.discovery.operation.Deletions;
import io.slipway.universe.discovery.operation.NodeOperation;
import io.slipway.universe.kafka.access.BrokerConnection;
import io.slipway.universe.kafka.access.SecretReader;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;

/** The operations of a Kafka node, by the names that plans use. */
public final class KafkaOperations {
    private static final int CONNECT_TIMEOUT_MS = 3000;

    private KafkaOperations() {}

    /**
     * The operations.
     *
     * @param broker this node's own
     * @param node its Kafka node id
     * @param served whether the broker of this process was ever registered in the cluster
     */
    public static Map<String, NodeOperation> of(BrokerConnection broker, int node, BooleanSupplier served) {
        KafkaAdmin admin = new KafkaAdmin(broker);
        RestartQuestions questions = new RestartQuestions(admin, node, served);
        Map<String, NodeOperation> all = new LinkedHashMap<>();
        all.put("may-stop", questions::mayStop);
        all.put("in-sync", questions::inSync);
        all.put("may-replace", questions::mayReplace);
        all.put("elect-leaders", calling(admin, (client, parameters) -> PreferredLeaders.elect(client)));
        all.put("spread-replicas", new ReplicaMover(admin)::run);
        all.put("topic-replicas", new TopicReplicas(admin)::run);
        all.put("check-features", calling(admin, (client, parameters) -> FeatureUpgrade.run(client, true)));
        all.put("upgrade-features", calling(admin, (client, parameters) -> FeatureUpgrade.run(client, false)));
        all.put("check-quorum", calling(admin, (client, parameters) -> QuorumOperations.check(client)));
        all.put("upgrade-quorum", calling(admin, (client, parameters) -> QuorumOperations.upgrade(client)));
        all.put("show-controllers", calling(admin, (client, parameters) -> QuorumOperations.show(client)));
        all.put("show-lag", calling(admin, ConsumerLag::report));
        all.put("show-groups", calling(admin, (client, parameters) -> GroupReports.all(client)));
        all.put("show-group", calling(admin, GroupReports::one));
        all.put("show-topic-offsets", calling(admin, GroupReports::topic));
        all.put("show-group-reset", calling(admin, GroupReset::preview));
        all.put("group-reset", calling(admin, GroupReset::apply));
        all.put(
                Deletions.REPORT,
                calling(
                        admin,
                        (client, query) -> new DeletionReport(
                                        client, Clock.system().now().toEpochMilli())
                                .of(Deletions.values(query))));
        all.putAll(TopicOperations.of(admin));
        all.putAll(TopicReports.of(admin));
        return all;
    }

    /**
     * The operations and reports about users.
     *
     * @param authenticates whether the service has users
     */
    public static Map<String, NodeOperation> ofUsers(
            BrokerConnection broker, boolean authenticates, SecretReader secrets) {
        return UserOperations.of(new KafkaAdmin(broker), authenticates, secrets);
    }

    /** The report about what an operator should know although all nodes are healthy. */
    public static NodeOperation warnings(BrokerConnection broker, Supplier<List<String>> ofNode) {
        return calling(new KafkaAdmin(broker), (client, parameters) -> Warnings.report(client, ofNode.get()));
    }

    /** Why a node must not leave for good although others have its data; empty if it may. */
    public static Optional<String> stoppedProducers(Admin admin, int node) throws InterruptedException {
        return RestartGate.stoppedProducers(ClusterReader.read(admin), node);
    }

    /** Whether something accepts connections at {@code host:port}. */
    public static boolean isListening(String address) {
        int colon = address.lastIndexOf(':');
        try (Socket socket = new Socket()) {
            socket.connect(
                    new InetSocketAddress(address.substring(0, colon), Integer.parseInt(address.substring(colon + 1))),
                    CONNECT_TIMEOUT_MS);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** How many voters the cluster of a broker has; empty if the broker does not answer. */
    public static OptionalInt voters(BrokerConnection broker) {
        try {
            return OptionalInt.of(new KafkaAdmin(broker)
                    .call(client -> QuorumView.read(client).voters().size()));
        } catch (KafkaAdmin.FailedException e) {
            return OptionalInt.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return OptionalInt.empty();
        }
    }

    /** An operation that calls the cluster with the user's values. */
    @FunctionalInterface
    interface AdminCall {
        String run(Admin client, Map<String, String> parameters) throws InterruptedException;
    }

    static NodeOperation calling(KafkaAdmin admin, AdminCall call) {
        return (parameters, progress) -> admin.call(client -> call.run(client, parameters));
    }
}
