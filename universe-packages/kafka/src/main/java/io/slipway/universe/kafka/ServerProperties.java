package io.slipway.universe.kafka;

import io.slipway.runtime.text.DnsLabels;
import io.slipway.universe.kafka.access.Security;
import io.slipway.universe.kafka.quorum.Quorum;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Renders {@code server.properties} of one node. */
final class ServerProperties {
    private static final int MEBIBYTE = 1 << 20;
    private static final Pattern OWN_LISTENERS =
            Pattern.compile("(?m)^\\s*(listeners|advertised\\.listeners|listener\\.security\\.protocol\\.map)[\\s=:]");

    private ServerProperties() {}

    /**
     * @param quorum the metadata quorum, and whether this node is one of its controllers
     * @param rack replicas of a partition are placed on different racks if there are enough
     * @param logs the data folder
     */
    static String render(NodeSettings node, Security security, Quorum quorum, String rack, String logs) {
        int copies = Math.min(3, node.controllers());
        int inSync = copies >= 3 ? 2 : 1;
        String client = security.protocol() + "://" + node.host() + ":" + node.brokerPort();
        String controller = "CONTROLLER://" + node.host() + ":" + node.controllerPort();
        List<String> lines = new ArrayList<>();
        lines.add("process.roles=" + (quorum.controller() ? "broker,controller" : "broker"));
        lines.add("node.id=" + node.index());
        lines.add(quorum.property());
        boolean named = !OWN_LISTENERS.matcher(node.more()).find();
        lines.add("listeners=" + client + (named ? ",NAMED://" + node.host() + ":" + node.namedPort() : "")
                + (quorum.controller() ? "," + controller : ""));
        lines.add("advertised.listeners=" + client + (named ? ",NAMED://" + namedAddress(node) : ""));
        lines.add("controller.listener.names=CONTROLLER");
        lines.add("inter.broker.listener.name=" + security.protocol());
        lines.add("listener.security.protocol.map=" + security.protocol() + ":" + security.protocol() + ",CONTROLLER:"
                + security.protocol() + (named ? ",NAMED:" + security.protocol() : ""));
        lines.add("broker.rack=" + rack);
        lines.add("replica.selector.class=org.apache.kafka.common.replica.RackAwareReplicaSelector");
        lines.add("log.dirs=" + logs);
        lines.add("num.partitions=" + node.partitions());
        lines.add("log.retention.hours=" + node.retentionHours());
        lines.add("default.replication.factor=" + copies);
        lines.add("min.insync.replicas=" + inSync);
        if (copies == 1) {
            lines.add("log.flush.interval.messages=1"); // no other broker has a record that a power cut takes
        }
        lines.add("offsets.topic.replication.factor=" + copies);
        lines.add("offsets.topic.num.partitions=8");
        lines.add("transaction.state.log.replication.factor=" + copies);
        lines.add("transaction.state.log.min.isr=" + inSync);
        lines.add("transaction.state.log.num.partitions=8");
        lines.add("share.coordinator.state.topic.replication.factor=" + copies);
        lines.add("share.coordinator.state.topic.min.isr=" + inSync);
        lines.add("share.coordinator.state.topic.num.partitions=8");
        lines.add("group.initial.rebalance.delay.ms=0");
        lines.add("controlled.shutdown.enable=true");
        // Kafka's own default, 128 MiB, does not fit into a small heap.
        lines.add("log.cleaner.dedupe.buffer.size=" + Math.max(8, Math.min(128, node.heapMb() / 16)) * MEBIBYTE);
        lines.addAll(security.serverProperties());
        String prefix = "listener.name." + security.protocol().toLowerCase(Locale.ROOT) + ".";
        if (named && node.more().contains(prefix)) {
            // What the user demands of clients, such as certificates, holds at both ports.
            lines.add(node.more().replace(prefix, "listener.name.named."));
        }
        if (!node.more().isEmpty()) {
            lines.add(node.more());
        }
        return String.join("\n", lines) + "\n";
    }

    /** Where clients go after their first request. In a container, a loopback address would be the container itself. */
    private static String namedAddress(NodeSettings node) {
        return node.host().matches("localhost|127\\.[0-9.]+")
                ? "kafka-" + node.index() + "-broker." + DnsLabels.label(node.appId(), DnsLabels.MAX)
                        + ".autoip.dcos.thisdcos.directory:9092"
                : node.host() + ":" + node.namedPort();
    }
}
