package io.slipway.topology.network.kernel;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The table of nftables that an agent should have. Tasks only change elements, which is fast.
 *
 * @param frame the sets, maps and chains, with one rule in each line
 * @param elements by the kind and name of their set, such as {@code map senders}
 */
public record Ruleset(String frame, Map<String, Set<String>> elements) {
    /** The table's name in the family {@code inet}. */
    public static final String NAME = "slipnet";
    /** Removes the table if it exists. */
    public static final String REMOVAL = "add table inet " + NAME + "\ndelete table inet " + NAME + "\n";

    /** Packets that the kernel has noted. */
    public record Flow(int sender, String source, String destination, String protocol, int port) {}

    /** Returns the table for an agent. */
    public static Ruleset of(Site site) {
        FilterElements elements = new FilterElements(site);
        return new Ruleset(FilterChains.of(site, elements.teams()), elements.all());
    }

    /** Returns one transaction that replaces whatever the kernel has. */
    public String whole() {
        return REMOVAL + "table inet " + NAME + " {\n" + frame + "}\n" + after(new Ruleset(frame, Map.of()));
    }

    /** Returns one transaction that leads here. It deletes no single element: nft cannot name a cgroup that is gone. */
    public String after(Ruleset before) {
        if (!frame.equals(before.frame)) {
            return whole();
        }
        StringBuilder script = new StringBuilder();
        Stream.concat(before.elements.keySet().stream(), elements.keySet().stream())
                .distinct()
                .forEach(set -> {
                    Set<String> old = before.elements.getOrDefault(set, Set.of());
                    Set<String> added = new TreeSet<>(elements.getOrDefault(set, Set.of()));
                    String place = " inet " + NAME + set.substring(set.indexOf(' '));
                    if (added.containsAll(old)) {
                        added.removeAll(old);
                    } else {
                        script.append("flush ")
                                .append(set, 0, set.indexOf(' '))
                                .append(place)
                                .append('\n');
                    }
                    if (!added.isEmpty()) {
                        script.append("add element")
                                .append(place)
                                .append(" { ")
                                .append(String.join(", ", added))
                                .append(" }\n");
                    }
                });
        return script.toString();
    }

    /** Returns whether the output of {@code nft -j list table} has as many rules and elements, and is active. */
    public boolean isIn(JsonNode listing) {
        long rules = frame.lines().filter(line -> line.startsWith("  ")).count();
        return parts(listing, "rule").count() == rules
                && parts(listing, "table").noneMatch(table -> table.has("flags"))
                && Stream.of("set", "map")
                        .allMatch(kind -> parts(listing, kind)
                                .filter(set -> !isRefused(set))
                                .allMatch(set -> set.path("elem").size()
                                        == elements.getOrDefault(
                                                        kind + " "
                                                                + set.path("name")
                                                                        .asText(),
                                                        Set.of())
                                                .size()));
    }

    /** Returns the refused packets in such an output. */
    public static List<Flow> refused(JsonNode listing) {
        return refusedKeys(listing)
                .map(key -> new Flow(
                        key.path(0).asInt() & Marks.SENDER,
                        key.path(1).asText(),
                        key.path(2).asText(),
                        key.path(3).asText().matches("tcp|6") ? "tcp" : "udp",
                        key.path(4).asInt()))
                .toList();
    }

    /** Returns what deletes the refused packets of such an output. A flush would also lose those that came since. */
    public static String forget(JsonNode listing) {
        return refusedKeys(listing)
                .map(key -> key.valueStream().map(JsonNode::asText).collect(Collectors.joining(" . ")))
                .collect(Collectors.joining(", ", "delete element inet " + NAME + " refused { ", " }\n"));
    }

    private static Stream<JsonNode> refusedKeys(JsonNode listing) {
        return parts(listing, "set").filter(Ruleset::isRefused).flatMap(set -> set.findValues("concat").stream());
    }

    private static boolean isRefused(JsonNode set) {
        return set.path("name").asText().equals("refused");
    }

    private static Stream<JsonNode> parts(JsonNode listing, String kind) {
        return listing.path("nftables")
                .valueStream()
                .filter(part -> part.has(kind))
                .map(part -> part.get(kind));
    }
}
