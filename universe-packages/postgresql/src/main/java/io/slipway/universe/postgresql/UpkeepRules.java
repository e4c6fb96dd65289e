package io.slipway.universe.postgresql;

import io.slipway.client.json.Json;
import java.util.List;
import java.util.Optional;

/** Decides when a node is ready for clients, and what it has to repair. Pure. */
final class UpkeepRules {
    private UpkeepRules() {}

    /** @param streams whether the primary sends WAL to the node */
    static Optional<String> whyBehind(ClusterState state, String name, boolean primary, boolean streams) {
        if (primary) {
            return Optional.empty();
        } else if (state.leader().equals(name)) {
            return Optional.of("it is being promoted");
        } else if (!state.replicas().contains(name) || !streams) {
            return Optional.of("it is catching up with the primary");
        }
        return state.isSynchronous()
                        && (!state.isStrict() || state.synchronous().isEmpty())
                ? Optional.of("no replica is synchronous yet")
                : Optional.empty();
    }

    /** A database that takes no connections gets no slot, and must not keep the others from being served. */
    static Optional<String> missingSlot(List<String> captured, List<String> closed, List<String> slots) {
        return captured.stream()
                .filter(database -> !closed.contains(database))
                .map(database -> database + Accounts.CAPTURE)
                .filter(slot -> !slots.contains(slot))
                .findFirst();
    }

    /** The idle slots that the options no longer ask for. A new etcd does not know the options yet. */
    static List<String> obsoleteSlots(ClusterState state, List<String> idle) {
        Json kept = state.config().get("slots");
        return idle.stream()
                .filter(slot -> kept.isObject() && kept.get(slot).isMissing())
                .toList();
    }
}
