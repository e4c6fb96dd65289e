package io.slipway.admission;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The nodes of the cluster, as the leading master knows them.
 *
 * @param masters their hosts
 * @param agents by hostname
 * @param stranded the hosts of volumes whose agent the master no longer knows
 * @param doubtful whether the master leaves silent agents alone, because too many are silent
 */
public record Census(Set<String> masters, Map<String, List<Agent>> agents, Set<String> stranded, boolean doubtful) {
    /** Copies the collections. */
    public Census {
        masters = Set.copyOf(masters);
        agents = Map.copyOf(agents);
        stranded = Set.copyOf(stranded);
    }

    /** Whether an agent is there. */
    public enum Presence {
        /** It has answered recently. */
        ANSWERS,
        /** It has not, but the master still waits for it. */
        SILENT,
        /** The master has declared it unreachable. */
        UNREACHABLE,
        /** It was drained, and is silent. */
        SWITCHED_OFF
    }

    /** @param version of its software, without the commit */
    public record Agent(String id, Presence presence, String version, boolean holdsData) {}

    /** The master and the scheduler. Futures fail on a follower. Thread-safe. */
    public interface Source {
        /** The present state. */
        CompletableFuture<Census> take();

        /** Marks an agent as gone, unless it has returned or has volumes. Returns whether it did. */
        CompletableFuture<Boolean> remove(String agentId);

        /** @throws IllegalArgumentException if agents cannot have such an attribute */
        void checkAttribute(String name, String value);
    }

    /** The agents with a hostname; several only if they have different ports. */
    List<Agent> at(String name) {
        return agents.getOrDefault(name, List.of());
    }

    boolean holdsData(String name) {
        return at(name).isEmpty() ? stranded.contains(name) : at(name).stream().anyMatch(Agent::holdsData);
    }

    /** Whether the network works beyond the masters' own hosts, so that silence says something about a machine. */
    boolean hasWitness() {
        return agents.entrySet().stream()
                .filter(host -> !masters.contains(host.getKey()))
                .flatMap(host -> host.getValue().stream())
                .anyMatch(agent -> agent.presence() == Presence.ANSWERS);
    }

    /** The names of all nodes, in lower case, as DNS compares them. */
    Set<String> names() {
        return Stream.concat(masters.stream(), agents.keySet().stream())
                .map(name -> name.toLowerCase(Locale.ROOT))
                .collect(Collectors.toSet());
    }
}
