package io.slipway.universe.kafka.operation;

import static io.slipway.universe.kafka.operation.KafkaAdmin.get;

import io.slipway.universe.discovery.AppState;
import io.slipway.universe.discovery.Discovery;
import io.slipway.universe.discovery.Instance;
import io.slipway.universe.discovery.operation.NodeOperation;
import io.slipway.universe.kafka.access.BrokerConnection;
import io.slipway.universe.kafka.operation.QuorumView.Member;
import io.slipway.universe.kafka.quorum.QuorumNode;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.SupportedVersionRange;
import org.apache.kafka.common.Node;

/**
 * Makes the metadata forget what nodes supported that have left for good. Kafka refuses to raise a feature while any
 * registered node does not support the new level, also if that node was removed long ago. The registration of a broker
 * is deleted. That of a controller cannot be, so it gets the levels of this release.
 */
public final class RemovedNodes {
    private final BrokerConnection broker;
    private final KafkaAdmin admin;
    private final QuorumNode node;
    private final Supplier<Discovery> discovery;

    /**
     * @param broker this node's own
     * @param node this node, with the number of controllers that there shall be
     */
    public RemovedNodes(BrokerConnection broker, QuorumNode node, Supplier<Discovery> discovery) {
        this.broker = broker;
        this.admin = new KafkaAdmin(broker);
        this.node = node;
        this.discovery = discovery;
    }

    /** Runs it. It can be repeated. */
    public String forget(Map<String, String> parameters, NodeOperation.Progress progress) throws InterruptedException {
        AppState app = discovery
                .get()
                .find(node.appId())
                .orElseThrow(() -> new IllegalStateException("the cluster has no app " + node.appId()));
        return admin.call(client -> {
            Set<Integer> forgotten = new TreeSet<>();
            for (int id : brokers(
                    get(client.describeCluster(new DescribeClusterOptions().includeFencedBrokers(true))
                            .nodes()),
                    app)) {
                get(client.unregisterBroker(id).all());
                forgotten.add(id);
            }
            forgotten.addAll(controllers(client));
            return forgotten.isEmpty()
                    ? "no removed node is registered"
                    : "removed nodes do not count any more: "
                            + forgotten.stream().map(String::valueOf).collect(Collectors.joining(", "));
        });
    }

    /** The brokers that do not run, and that the app does not have any more. */
    static Set<Integer> brokers(Collection<Node> registered, AppState app) {
        Set<Integer> present = app.instances().stream().map(Instance::index).collect(Collectors.toSet());
        return registered.stream()
                .filter(Node::isFenced)
                .map(Node::id)
                .filter(id -> id >= app.target() && !present.contains(id))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private Set<Integer> controllers(Admin client) throws InterruptedException {
        QuorumView quorum = QuorumView.read(client);
        String address = quorum.voters().stream()
                .filter(voter -> voter.id() == quorum.leader())
                .map(Member::address)
                .findFirst()
                .orElse("");
        if (address.isEmpty()) {
            throw new IllegalStateException("the metadata quorum has no leader. Repeat the step with 'plan retry'");
        }
        ControllerRegistrations registrations =
                new ControllerRegistrations(new BrokerConnection(address, broker.security()));
        Map<String, SupportedVersionRange> features =
                get(client.describeFeatures().featureMetadata()).supportedFeatures();
        List<Node> removed = controllers(registrations.all(), quorum, node.controllers());
        removed.forEach(controller -> registrations.replace(controller, features));
        return removed.stream().map(Node::id).collect(Collectors.toSet());
    }

    /**
     * The controllers that have left the quorum and are not to return.
     *
     * @param wanted how many controllers there shall be; the nodes with the lowest ids are controllers
     */
    static List<Node> controllers(Collection<Node> registered, QuorumView quorum, int wanted) {
        Set<Integer> voters = quorum.voters().stream().map(Member::id).collect(Collectors.toSet());
        return registered.stream()
                .filter(controller -> controller.id() >= wanted && !voters.contains(controller.id()))
                .toList();
    }
}
