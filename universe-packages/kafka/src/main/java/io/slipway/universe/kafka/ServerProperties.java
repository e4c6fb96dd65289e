package io.slipway.universe.kafka;

import io.slipway.runtime.config.ConfigException;
import io.slipway.runtime.text.DnsLabels;
import io.slipway.universe.kafka.access.Listener;
import io.slipway.universe.kafka.access.Listener.Port;
import io.slipway.universe.kafka.access.Security;
import io.slipway.universe.kafka.quorum.Quorum;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
        List<String> lines = new ArrayList<>();
        lines.add("process.roles=" + (quorum.controller() ? "broker,controller" : "broker"));
        lines.add("node.id=" + node.index());
        lines.add(quorum.property());
        boolean named = !OWN_LISTENERS.matcher(node.more()).find();
        lines.addAll(listeners(node, security, quorum, named));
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
            security.listeners().stream()
                    .filter(one -> one.port() == Port.NAMED && one.protocol().equals(security.protocol()))
                    .forEach(one -> lines.add(node.more().replace(prefix, one.prefix())));
        }
        if (!node.more().isEmpty()) {
            lines.add(node.more());
        }
        return String.join("\n", lines) + "\n";
    }

    /** With two protocols, they are behind the {@link ProtocolChange#sharePorts shared ports}. */
    private static List<String> listeners(NodeSettings node, Security security, Quorum quorum, boolean named) {
        boolean shared = security.oldProtocol().isPresent();
        if (shared && !named) {
            throw new ConfigException(List.of("a service with listeners of its own in kafka.server-properties cannot"
                    + " have security.keep-open or security.keep-plain"));
        }
        List<Listener> known = security.listeners().stream()
                .filter(one -> named || one.port() != Port.NAMED)
                .toList();
        List<Listener> open = known.stream()
                .filter(one -> quorum.controller() || one.port() != Port.CONTROLLER)
                .toList();
        Map<Listener, String> inner = shared ? ProtocolChange.innerAddresses(open) : Map.of();
        Function<Listener, String> outer = one -> node.host() + ":" + node.port(one.port());
        return List.of(
                line("listeners", open.stream(), one -> "://" + inner.getOrDefault(one, outer.apply(one))),
                line(
                        "advertised.listeners",
                        open.stream().filter(one -> shared || one.port() != Port.CONTROLLER),
                        one -> "://" + (one.port() == Port.NAMED ? namedAddress(node) : outer.apply(one))),
                line(
                        "controller.listener.names",
                        known.stream().filter(one -> one.port() == Port.CONTROLLER),
                        one -> ""),
                "inter.broker.listener.name=" + security.spoken(),
                line("listener.security.protocol.map", known.stream(), one -> ":" + one.protocol()));
    }

    private static String line(String setting, Stream<Listener> listeners, Function<Listener, String> afterName) {
        return listeners
                .map(one -> one.name() + afterName.apply(one))
                .collect(Collectors.joining(",", setting + "=", ""));
    }

    /** Where clients go after their first request. In a container, a loopback address would be the container itself. */
    private static String namedAddress(NodeSettings node) {
        return node.host().matches("localhost|127\\.[0-9.]+")
                ? "kafka-" + node.index() + "-broker." + DnsLabels.label(node.appId(), DnsLabels.MAX)
                        + ".autoip.dcos.thisdcos.directory:9092"
                : node.host() + ":" + node.namedPort();
    }
}
