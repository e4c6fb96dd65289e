package io.slipway.topology.names;

import io.slipway.dns.names.Entry;
import io.slipway.dns.names.Zone;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * What a new leader knows only from the one before: the agents that have not registered again, and their tasks. They
 * keep their names meanwhile. Not thread-safe.
 */
final class Inherited {
    /** As long as a silent agent is not given up. */
    static final Duration PATIENCE = Duration.ofSeconds(75);

    /** The master reports an agent just before its tasks. */
    static final Duration AFTER_AGENT = Duration.ofMillis(500);

    /** The keys of entries, by the id of their agent. */
    private final Map<String, Set<String>> keys = new HashMap<>();

    private final Map<String, Long> deadlines = new HashMap<>();

    /** Returns {@code zone} with what {@code before} has of these agents. */
    Zone take(Zone zone, Zone before, Set<String> awaited, long nanos) {
        for (String agent : awaited) {
            keys.put(agent, new HashSet<>());
            deadlines.put(agent, nanos + PATIENCE.toNanos());
        }
        Zone next = zone;
        for (Entry entry : before.entries().values()) {
            String agent = entry instanceof Entry.OnAgent task
                    ? task.agentId()
                    : entry instanceof Entry.Agent one ? one.id() : "";
            Set<String> ofAgent = keys.get(agent);
            if (ofAgent != null) {
                ofAgent.add(entry.key());
                next = next.with(entry);
            }
        }
        return next;
    }

    /** The master itself knows this entry now. */
    void confirm(String agent, String key) {
        Set<String> ofAgent = keys.get(agent);
        if (ofAgent != null) {
            ofAgent.remove(key);
        }
    }

    void registered(String agent, long nanos) {
        confirm(agent, Entry.Agent.key(agent));
        deadlines.replace(agent, nanos + AFTER_AGENT.toNanos());
    }

    /** Removes what has not been confirmed in time. */
    Zone expire(Zone zone, long nanos) {
        Zone next = zone;
        for (String agent : deadlines.entrySet().stream()
                .filter(one -> nanos - one.getValue() >= 0)
                .map(Map.Entry::getKey)
                .toList()) {
            deadlines.remove(agent);
            for (String key : Objects.requireNonNull(keys.remove(agent))) {
                next = next.without(key);
            }
        }
        return next;
    }

    boolean isEmpty() {
        return deadlines.isEmpty();
    }
}
