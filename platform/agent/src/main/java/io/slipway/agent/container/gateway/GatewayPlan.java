package io.slipway.agent.container.gateway;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a gateway has to do, in its own addresses.
 *
 * @param relayed the ports whose connections it passes to the cluster's process; they precede the forwards
 * @param forwards with their weights; one with 0 only keeps its open connections
 * @param groups the domain of a group by the address of its name server
 * @param names their addresses; an empty text for one that no container has looked up
 * @param counts whether the cluster waits for the numbers of connections
 */
record GatewayPlan(
        Set<Destination> relayed,
        Map<Forward, Integer> forwards,
        Map<String, String> groups,
        Map<ShortName, String> names,
        boolean counts) {
    static final GatewayPlan EMPTY = new GatewayPlan(Set.of(), Map.of(), Map.of(), Map.of(), false);

    void send(Wire wire) throws IOException {
        List<String> lines = new ArrayList<>();
        relayed.forEach(destination -> lines.add("relay " + destination));
        forwards.forEach((forward, weight) -> lines.add("forward " + forward + " " + weight));
        groups.forEach((address, domain) -> lines.add("group " + address + " " + domain));
        names.forEach((name, address) -> lines.add("name " + name.name() + " " + name.domain() + " " + address));
        wire.send(String.valueOf(counts));
        wire.sendLines(lines);
    }

    static GatewayPlan receive(Wire wire) throws IOException {
        GatewayPlan plan = new GatewayPlan(
                new HashSet<>(),
                new HashMap<>(),
                new HashMap<>(),
                new HashMap<>(),
                Boolean.parseBoolean(wire.receiveText()));
        for (String[] words : wire.receiveLines()) {
            switch (words[0]) {
                case "relay" -> plan.relayed.add(Destination.parse(words[1]));
                case "forward" -> plan.forwards.put(Forward.parse(words[1]), Integer.parseInt(words[2]));
                case "group" -> plan.groups.put(words[1], words[2]);
                case "name" -> plan.names.put(new ShortName(words[1], words[2]), words[3]);
                default -> throw new IOException("unknown part of a plan: " + words[0]);
            }
        }
        return plan;
    }

    /** The forwards that get new connections; those of single ports come first. */
    List<Forward> serving() {
        return forwards.keySet().stream()
                .filter(forward -> weight(forward) > 0)
                .sorted(Comparator.comparing(forward -> forward.from().port() == 0))
                .toList();
    }

    int weight(Forward forward) {
        return forwards.getOrDefault(forward, 0);
    }

    /** The addresses at which a new connection may end: containers, or else the gateway's own. */
    Set<String> ends(Destination asked) {
        return Stream.of(asked, asked.allPorts())
                .filter(any -> !relayed.contains(asked))
                .map(from -> forwards.keySet().stream()
                        .filter(forward -> forward.from().equals(from) && weight(forward) > 0)
                        .map(Forward::container)
                        .collect(Collectors.toSet()))
                .filter(containers -> !containers.isEmpty())
                .findFirst()
                .orElse(Set.of(asked.address()));
    }
}
