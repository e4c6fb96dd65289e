package io.slipway.universe.kafka.operation;

import static io.slipway.universe.kafka.operation.KafkaAdmin.get;

import io.slipway.client.Kafka;
import io.slipway.universe.kafka.operation.QuorumView.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeFeaturesOptions;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.SupportedVersionRange;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.common.Node;

/** Shows the metadata quorum, and changes a static one to a dynamic one. */
final class QuorumOperations {
    private static final short DYNAMIC = 1;

    private QuorumOperations() {}

    /** Refuses while a node is down, too old, or behind. Changes nothing. */
    static String check(Admin admin) throws InterruptedException {
        if (QuorumView.read(admin).dynamic()) {
            return "the quorum is dynamic already";
        }
        List<String> old = new ArrayList<>();
        for (Node node : get(admin.describeCluster().nodes())) {
            SupportedVersionRange range = get(admin.describeFeatures(new DescribeFeaturesOptions().nodeId(node.id()))
                            .featureMetadata())
                    .supportedFeatures()
                    .get(QuorumView.FEATURE);
            if (range == null || range.maxVersion() < DYNAMIC) {
                old.add(Integer.toString(node.id()));
            }
        }
        if (!old.isEmpty()) {
            throw new IllegalStateException("the release of Kafka on node " + String.join(", ", old)
                    + " has no dynamic quorum. Update the service with 'slipway package update' first");
        }
        ClusterView cluster = ClusterReader.read(admin);
        String behind = cluster.voters().stream()
                .filter(voter -> voter.lagMs() >= RestartGate.MAX_LAG_MS)
                .map(voter -> Integer.toString(voter.id()))
                .collect(Collectors.joining(", "));
        if (cluster.leader() < 0 || !behind.isEmpty()) {
            throw new IllegalStateException(
                    (behind.isEmpty() ? "the quorum has no leader" : "controller " + behind + " lacks metadata")
                            + ". Repeat the step with 'plan retry' when all nodes are healthy");
        }
        update(admin, true);
        return "all nodes support a dynamic quorum";
    }

    /** Cannot be taken back. */
    static String upgrade(Admin admin) throws InterruptedException {
        if (QuorumView.read(admin).dynamic()) {
            return "the quorum is dynamic already";
        }
        update(admin, false);
        return "the quorum is dynamic";
    }

    private static void update(Admin admin, boolean checkOnly) throws InterruptedException {
        get(admin.updateFeatures(
                        Map.of(QuorumView.FEATURE, new FeatureUpdate(DYNAMIC, FeatureUpdate.UpgradeType.UPGRADE)),
                        new UpdateFeaturesOptions().validateOnly(checkOnly))
                .all());
    }

    /** The members and other nodes that copy the metadata, as JSON. */
    static String show(Admin admin) throws InterruptedException {
        QuorumView quorum = QuorumView.read(admin);
        Set<Integer> voters = quorum.voters().stream().map(Member::id).collect(Collectors.toSet());
        List<Kafka.Controller> controllers = new ArrayList<>();
        quorum.voters()
                .forEach(voter ->
                        controllers.add(controller(voter, voter.id() == quorum.leader() ? "leader" : "voter")));
        quorum.observers().stream()
                // A membership with a lost disk is listed for some minutes after it was replaced.
                .filter(observer -> !voters.contains(observer.id()))
                .forEach(observer -> controllers.add(controller(observer, "observer")));
        return new Kafka.Quorum(quorum.dynamic() ? "dynamic" : "static", quorum.leader(), controllers)
                .json()
                .toString();
    }

    private static Kafka.Controller controller(Member member, String role) {
        return new Kafka.Controller(
                member.id(), role, member.behind(), member.lagMs(), member.directory(), member.address());
    }
}
