package io.slipway.vips.liveness;

import io.slipway.vips.table.Backend;
import io.slipway.vips.table.Vip;
import io.slipway.vips.table.VipTable;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Decides which backends are dead: a failure or a recovery counts when a second look confirms it. For one thread.
 *
 * <p>UDP has no handshake, so there a refusal of TCP shows that the machine runs. Silence counts only after an earlier
 * answer, because a firewall may let only UDP pass.
 */
final class Liveness {
    /** With more backends, those of each machine take turns. */
    static final int PER_ROUND = 500;

    private final Function<Collection<Target>, Map<Target, Answer>> network;
    private final Set<Target> dead = new HashSet<>();
    private final Set<String> heard = new HashSet<>();
    private long rounds;

    Liveness(Function<Collection<Target>, Map<Target, Answer>> network) {
        this.network = network;
    }

    /** Asks backends of each machine, and then all of a machine where something has changed. Returns the dead ones. */
    Set<Target> round(VipTable table, Predicate<Vip> used) {
        Set<Target> all = targets(table, used);
        Map<String, List<Target>> machines = all.stream().collect(Collectors.groupingBy(Target::ip));
        dead.retainAll(all);
        heard.retainAll(machines.keySet());

        Set<String> changed = new HashSet<>();
        ask(all.size() <= PER_ROUND ? all : inTurn(machines.values())).forEach((target, alive) -> {
            if (alive == dead.contains(target)) {
                changed.add(target.ip());
            }
        });
        ask(all.stream().filter(target -> changed.contains(target.ip())).toList())
                .forEach((target, alive) -> {
                    if (alive) {
                        dead.remove(target);
                    } else {
                        dead.add(target);
                    }
                });
        rounds++;
        return Set.copyOf(dead);
    }

    /** The only backend of a virtual IP gets its connections anyway. */
    private static Set<Target> targets(VipTable table, Predicate<Vip> used) {
        Set<Target> targets = new LinkedHashSet<>();
        for (Vip vip : table.vips().values()) {
            List<Backend> usable = vip.backends().stream()
                    .filter(backend -> backend.gate() == 0)
                    .filter(backend ->
                            backend.state() == Backend.State.READY || backend.state() == Backend.State.STOPPING)
                    .toList();
            if (usable.size() > 1 && used.test(vip)) {
                usable.forEach(backend -> targets.add(Target.of(vip, backend)));
            }
        }
        return targets;
    }

    private Set<Target> inTurn(Collection<List<Target>> machines) {
        int each = Math.max(1, PER_ROUND / machines.size());
        Set<Target> chosen = new HashSet<>();
        for (List<Target> ports : machines) {
            for (int i = 0; i < each; i++) {
                chosen.add(ports.get(Math.floorMod(rounds * each + i, ports.size())));
            }
        }
        return chosen;
    }

    private Map<Target, Boolean> ask(Collection<Target> targets) {
        Map<Target, Boolean> alive = new HashMap<>();
        network.apply(targets).forEach((target, answer) -> {
            if (target.udp() && answer != Answer.NONE) {
                heard.add(target.ip());
            }
            alive.put(
                    target,
                    target.udp() ? answer != Answer.NONE || !heard.contains(target.ip()) : answer == Answer.ACCEPTED);
        });
        return alive;
    }
}
