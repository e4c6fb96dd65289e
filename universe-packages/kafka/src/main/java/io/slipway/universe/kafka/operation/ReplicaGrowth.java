package io.slipway.universe.kafka.operation;

import static io.slipway.universe.kafka.operation.KafkaAdmin.get;

import io.slipway.universe.discovery.operation.NodeOperation;
import io.slipway.universe.kafka.access.BrokerConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Gives topics the replicas that they could not have while the service had one node. A repeated call continues.
 *
 * <p>Kafka does not record why a topic has one replica, and topics take no settings of ours. So the names of settings
 * of the cluster say it: {@link #LIMITED} from the start of an only node to the end of the growth, and one for each
 * topic whose single replica was asked for.
 */
public final class ReplicaGrowth {
    /** While the cluster has this setting, a single replica may be due to a single node. */
    public static final String LIMITED = "slipway.replicas.limited";

    private static final String CHOSEN = "slipway.replicas.chosen.";
    private static final String MIN_IN_SYNC = "min.insync.replicas";
    private static final ConfigResource CLUSTER = new ConfigResource(ConfigResource.Type.BROKER, "");

    /** Kafka's own topics, with the beginning of the names of their settings. */
    private static final Map<String, String> INTERNAL = Map.of(
            "__consumer_offsets", "offsets.topic",
            "__transaction_state", "transaction.state.log",
            "__share_group_state", "share.coordinator.state.topic");

    private final KafkaAdmin admin;
    private final Properties settings;

    /** @param settings those that this node has started with */
    public ReplicaGrowth(BrokerConnection broker, Properties settings) {
        this.admin = new KafkaAdmin(broker);
        this.settings = settings;
    }

    /** The operation. */
    public String run(Map<String, String> parameters, NodeOperation.Progress progress) throws InterruptedException {
        MoveThrottle throttle = MoveThrottle.of(parameters);
        return admin.call(client -> grow(client, throttle, progress));
    }

    private int number(String setting) {
        return Integer.parseInt(settings.getProperty(setting, "1").strip());
    }

    private int wanted(String topic) {
        return number(INTERNAL.getOrDefault(topic, "default") + ".replication.factor");
    }

    private String grow(Admin client, MoveThrottle throttle, NodeOperation.Progress progress)
            throws InterruptedException {
        int usual = wanted("");
        if (usual == 1) {
            return "topics have one replica by default";
        }
        Config marks = config(client, CLUSTER);
        List<TopicDescription> topics = topics(client);
        // An earlier release has left no mark, but then Kafka's own topics tell.
        boolean limited = marks.get(LIMITED) != null
                || topics.stream().anyMatch(one -> isInternal(one) && replicas(one) == 1 && wanted(one.name()) > 1);
        if (limited) {
            alter(client, CLUSTER, LIMITED, Optional.of("true"));
        }
        List<String> grown = new ArrayList<>();
        for (TopicDescription topic : topics) {
            String name = topic.name();
            boolean forced = limited && replicas(topic) == 1 && marks.get(CHOSEN + topic.topicId()) == null;
            if (replicas(topic) < wanted(name) && (isInternal(topic) || forced)) {
                TopicReplicas.change(client, name, wanted(name), throttle, progress);
                grown.add(name);
            }
        }
        if (limited) {
            ReplicaMover.awaitNone(client, throttle); // a stopped call may have left the last ones moving
            raiseMinInSync(client, topics);
            alter(client, CLUSTER, LIMITED, Optional.empty());
        }
        return (grown.isEmpty() ? "no topic has gained replicas" : "added replicas to " + String.join(", ", grown))
                + fewer(client, usual).map(text -> "; warning: " + text).orElse("");
    }

    /** The cluster, and two of Kafka's own topics, have stored the values of their first start. */
    private void raiseMinInSync(Admin client, List<TopicDescription> topics) throws InterruptedException {
        for (TopicDescription topic : topics) {
            String own = settings.getProperty(INTERNAL.get(topic.name()) + ".min.isr");
            if (own != null) {
                alter(
                        client,
                        new ConfigResource(ConfigResource.Type.TOPIC, topic.name()),
                        MIN_IN_SYNC,
                        Optional.of(own));
            }
        }
        // With as many as there are replicas, producers would stop at each restart.
        int fitting = Math.min(number(MIN_IN_SYNC), wanted("") - 1);
        ConfigEntry present = config(client, CLUSTER).get(MIN_IN_SYNC);
        if (present == null || Integer.parseInt(present.value()) < fitting) {
            alter(client, CLUSTER, MIN_IN_SYNC, Optional.of(String.valueOf(fitting)));
        }
    }

    /** Returns a sentence about the topics with fewer replicas than this, if there are any. */
    static Optional<String> fewer(Admin client, int usual) throws InterruptedException {
        List<String> names = topics(client).stream()
                .filter(topic -> replicas(topic) < usual)
                .map(topic -> topic.name() + " (" + replicas(topic) + ")")
                .toList();
        return Optional.of("these topics have fewer than " + usual + " replicas: "
                        + String.join(", ", names.subList(0, Math.min(names.size(), 20)))
                        + (names.size() > 20 ? " and " + (names.size() - 20) + " more" : "")
                        + ". Add some with 'slipway service SERVICE topic replicas TOPIC " + usual + "'")
                .filter(any -> !names.isEmpty());
    }

    /** Records whether a user has asked for a single replica of the topic with this id. */
    static void choose(Admin client, Uuid topicId, boolean single) throws InterruptedException {
        alter(client, CLUSTER, CHOSEN + topicId, Optional.of("1").filter(any -> single));
    }

    private static boolean isInternal(TopicDescription topic) {
        return INTERNAL.containsKey(topic.name());
    }

    private static int replicas(TopicDescription topic) {
        return topic.partitions().stream()
                .mapToInt(one -> one.replicas().size())
                .min()
                .orElse(0);
    }

    private static List<TopicDescription> topics(Admin client) throws InterruptedException {
        Set<String> names = get(
                client.listTopics(new ListTopicsOptions().listInternal(true)).names());
        return List.copyOf(new TreeMap<>(get(client.describeTopics(names).allTopicNames())).values());
    }

    private static Config config(Admin client, ConfigResource resource) throws InterruptedException {
        return Objects.requireNonNull(
                get(client.describeConfigs(List.of(resource)).all()).get(resource));
    }

    private static void alter(Admin client, ConfigResource resource, String name, Optional<String> value)
            throws InterruptedException {
        AlterConfigOp change = new AlterConfigOp(
                new ConfigEntry(name, value.orElse("").strip()),
                value.isPresent() ? AlterConfigOp.OpType.SET : AlterConfigOp.OpType.DELETE);
        get(client.incrementalAlterConfigs(Map.of(resource, List.of(change))).all());
    }
}
