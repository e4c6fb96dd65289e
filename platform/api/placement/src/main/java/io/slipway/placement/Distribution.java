package io.slipway.placement;

import io.slipway.mesosapi.AgentId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** How the instances of one app are distributed over zones and nodes. Immutable. */
public final class Distribution {
    private final Map<String, Integer> byZone = new TreeMap<>();
    private final Map<AgentId, Integer> byAgent = new HashMap<>();
    private final List<Node> nodes;

    /** @param nodes that of each instance */
    public Distribution(List<Node> nodes) {
        this.nodes = List.copyOf(nodes);
        for (Node node : nodes) {
            byZone.merge(node.zone(), 1, Integer::sum);
            byAgent.merge(node.agentId(), 1, Integer::sum);
        }
    }

    /**
     * Whether moving one instance makes the zones more even, or leaves them as even and makes the nodes more so. Each
     * such move lowers a sum of squares, so a series of them ends.
     */
    public boolean improves(Node from, Node to) {
        int zones = from.zone().equals(to.zone()) ? 0 : inZone(from) - inZone(to) - 1;
        return zones > 0 || (zones == 0 && onNode(from) - onNode(to) > 1);
    }

    /** The most crowded node of each zone, the most crowded zone first. */
    public List<Node> crowded() {
        Map<String, Node> first = new LinkedHashMap<>();
        nodes.stream()
                .sorted(Comparator.comparingInt(this::inZone)
                        .thenComparingInt(this::onNode)
                        .reversed())
                .forEach(node -> first.putIfAbsent(node.zone(), node));
        return List.copyOf(first.values());
    }

    /** The node or zone with all instances, if {@code other} is outside it. */
    public Optional<String> singlePlace(Node other) {
        if (byAgent.size() == 1 && onNode(other) == 0) {
            return Optional.of("node " + nodes.get(0).hostname());
        }
        return byZone.size() == 1 && inZone(other) == 0 && !byZone.containsKey("")
                ? Optional.of("zone " + nodes.get(0).zone())
                : Optional.empty();
    }

    private int inZone(Node node) {
        return byZone.getOrDefault(node.zone(), 0);
    }

    private int onNode(Node node) {
        return byAgent.getOrDefault(node.agentId(), 0);
    }
}
