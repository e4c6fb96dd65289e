package io.slipway.vips.liveness;

import io.slipway.vips.table.Backend;
import io.slipway.vips.table.VipTable;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Which {@linkplain Backend#gate gates} are open for this node. Unlike a dead backend, a closed gate is no fault, and
 * it also counts if no other backend is left. Thread-safe.
 */
final class Gates {
    private final Function<Collection<Target>, Map<Target, Answer>> network;
    private final Map<Target, Boolean> open = new ConcurrentHashMap<>();

    Gates(Function<Collection<Target>, Map<Target, Answer>> network) {
        this.network = network;
    }

    /** Asks all gates, and returns whether one has changed. */
    boolean round(VipTable table) {
        Set<Target> all = of(table);
        open.keySet().retainAll(all);
        Map<Target, Answer> answers = new HashMap<>(network.apply(all));
        // One lost packet closes no gate.
        answers.putAll(network.apply(all.stream()
                .filter(gate -> answers.get(gate) == Answer.NONE && open.getOrDefault(gate, false))
                .toList()));
        Map<Target, Boolean> before = Map.copyOf(open);
        answers.forEach((gate, answer) -> open.put(gate, answer == Answer.ACCEPTED));
        return !open.equals(before);
    }

    /** The table in which only backends with open gates serve. New gates are asked at once, which blocks. */
    VipTable applyTo(VipTable table) {
        Set<Target> all = of(table);
        network.apply(all.stream().filter(gate -> !open.containsKey(gate)).toList())
                .forEach((gate, answer) -> open.putIfAbsent(gate, answer == Answer.ACCEPTED));
        return all.isEmpty()
                ? table
                : table.without(backend -> backend.gate() > 0 && !open.getOrDefault(gateOf(backend), false));
    }

    private static Set<Target> of(VipTable table) {
        return table.vips().values().stream()
                .flatMap(vip -> vip.backends().stream())
                .filter(backend -> backend.gate() > 0
                        && (backend.state() == Backend.State.READY || backend.state() == Backend.State.STOPPING))
                .map(Gates::gateOf)
                .collect(Collectors.toSet());
    }

    private static Target gateOf(Backend backend) {
        return new Target(backend.ip(), backend.gate(), false);
    }
}
