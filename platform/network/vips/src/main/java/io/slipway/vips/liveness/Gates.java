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
    static final int SILENT_ROUNDS = 5;

    private final Map<Target, Integer> silence = new ConcurrentHashMap<>();
    private final Function<Collection<Target>, Map<Target, Answer>> network;
    private final Map<Target, Boolean> open = new ConcurrentHashMap<>();

    Gates(Function<Collection<Target>, Map<Target, Answer>> network) {
        this.network = network;
    }

    /** Asks all gates, and returns whether one has changed. */
    boolean round(VipTable table) {
        Set<Target> all = of(table);
        open.keySet().retainAll(all);
        silence.keySet().retainAll(all);
        Map<Target, Answer> answers = new HashMap<>(network.apply(all));
        // One lost packet closes no gate.
        answers.putAll(network.apply(all.stream()
                .filter(gate -> answers.get(gate) == Answer.NONE && open.getOrDefault(gate, false))
                .toList()));
        Map<Target, Boolean> before = Map.copyOf(open);
        answers.forEach((gate, answer) -> open.put(gate, answer == Answer.ACCEPTED));
        answers.forEach(
                (gate, answer) -> silence.put(gate, answer == Answer.NONE ? silence.getOrDefault(gate, 0) + 1 : 0));
        return !open.equals(before);
    }

    /** Whether the last round has given up its machine, which cannot tell its clients to go elsewhere. */
    boolean hasJustVanished(Backend backend) {
        return backend.gate() > 0 && silence.getOrDefault(gateOf(backend), 0) == SILENT_ROUNDS;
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
                .filter(backend -> backend.gate() > 0)
                .map(Gates::gateOf)
                .collect(Collectors.toSet());
    }

    private static Target gateOf(Backend backend) {
        return new Target(backend.ip(), backend.gate(), false);
    }
}
