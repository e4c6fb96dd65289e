package io.slipway.universe.kafka.operation;

import static io.slipway.universe.kafka.operation.KafkaAdmin.get;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Limits how fast brokers copy replicas that move, so that clients keep their share of disks and network.
 *
 * @param megabytes per second and broker; 0 leaves Kafka's settings as they are
 * @param rises whether the rate doubles from time to time: a copy that is slower than the producers never ends
 */
record MoveThrottle(int megabytes, boolean rises) {

    private static final int DEFAULT_MEGABYTES = 50;
    private static final Duration DOUBLES_AFTER = Duration.ofMinutes(30);
    private static final int DOUBLINGS_MAX = 10;

    /** From the parameter {@code throttle}. */
    static MoveThrottle of(Map<String, String> parameters) {
        return "0".equals(parameters.get("throttle"))
                ? new MoveThrottle(0, false)
                : TopicOperations.number(parameters, "throttle")
                        .map(given -> new MoveThrottle(given, false))
                        .orElse(new MoveThrottle(DEFAULT_MEGABYTES, true));
    }

    /** The rate for partitions that have been moving for so long. */
    long bytesPerSecond(Duration moving) {
        return (megabytes * 1_000_000L) << (rises ? Math.min(DOUBLINGS_MAX, moving.dividedBy(DOUBLES_AFTER)) : 0);
    }

    /** Throttles the replicas of these topics. Kafka exempts those that are in sync. */
    void apply(Admin admin, Set<String> topics, long bytesPerSecond) throws InterruptedException {
        if (megabytes > 0) {
            alter(admin, topics, AlterConfigOp.OpType.SET, bytesPerSecond);
        }
    }

    /** Removes the throttle from all topics, so also one that a killed node has left. */
    void remove(Admin admin) throws InterruptedException {
        if (megabytes > 0) {
            alter(
                    admin,
                    get(admin.listTopics(new ListTopicsOptions().listInternal(true))
                            .names()),
                    AlterConfigOp.OpType.DELETE,
                    0);
        }
    }

    private static void alter(Admin admin, Set<String> topics, AlterConfigOp.OpType how, long rate)
            throws InterruptedException {
        Map<ConfigResource, Collection<AlterConfigOp>> changes = new HashMap<>();
        topics.forEach(topic ->
                changes.put(new ConfigResource(ConfigResource.Type.TOPIC, topic), bothSides("replicas", "*", how)));
        for (Node node : get(admin.describeCluster().nodes())) {
            changes.put(
                    new ConfigResource(ConfigResource.Type.BROKER, node.idString()),
                    bothSides("rate", Long.toString(rate), how));
        }
        get(admin.incrementalAlterConfigs(changes).all());
    }

    private static List<AlterConfigOp> bothSides(String name, String value, AlterConfigOp.OpType how) {
        return Stream.of("leader", "follower")
                .map(side -> new AlterConfigOp(new ConfigEntry(side + ".replication.throttled." + name, value), how))
                .toList();
    }
}
