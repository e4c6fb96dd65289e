package io.slipway.vips.table;

import io.slipway.runtime.collections.PersistentMap;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * All virtual IPs of a cluster at one time.
 *
 * @param vips by their keys
 * @param problems the labels that have no effect
 */
public record VipTable(PersistentMap<String, Vip> vips, List<Problem> problems) {
    /** Without any. */
    public static final VipTable EMPTY = new VipTable(PersistentMap.of(), List.of());

    /** Why a label of a service has no effect. */
    public record Problem(String owner, String label, String reason) {}

    /** Copies the list. */
    public VipTable {
        problems = List.copyOf(problems);
    }

    /** One of those with this name; they all have the same address. */
    public Optional<Vip> named(String name) {
        String prefix = name + "." + Vip.ZONE + ":";
        return vips.subMap(prefix, prefix + Character.MAX_VALUE).values().stream()
                .findFirst();
    }

    /** Only those of some services. */
    public VipTable ofOwners(Predicate<String> which) {
        PersistentMap<String, Vip> kept = vips;
        for (Vip vip : vips.values()) {
            kept = which.test(vip.owner()) ? kept : kept.without(vip.key());
        }
        return new VipTable(
                kept,
                problems.stream().filter(problem -> which.test(problem.owner())).toList());
    }

    /** The same with dead backends as unhealthy ones, except where none would be left: the check may be what fails. */
    public VipTable avoiding(BiPredicate<Vip, Backend> dead) {
        return marking(dead, false);
    }

    /** The same with these backends as unhealthy ones, even if none is left. */
    public VipTable without(Predicate<Backend> closed) {
        return marking((vip, backend) -> closed.test(backend), true);
    }

    private VipTable marking(BiPredicate<Vip, Backend> dead, boolean evenTheLast) {
        PersistentMap<String, Vip> changed = vips;
        for (Vip vip : vips.values()) {
            Vip rest = vip.with(vip.backends().stream()
                    .map(one -> dead.test(vip, one) ? one.in(Backend.State.UNHEALTHY) : one)
                    .toList());
            if (!rest.equals(vip) && (evenTheLast || !rest.serving().isEmpty())) {
                changed = changed.with(vip.key(), rest);
            }
        }
        return new VipTable(changed, problems);
    }
}
