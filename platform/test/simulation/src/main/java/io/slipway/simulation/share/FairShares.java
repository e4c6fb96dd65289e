package io.slipway.simulation.share;

import io.slipway.allocator.Quota;
import io.slipway.resources.Resource;
import io.slipway.resources.Resources;
import io.slipway.resources.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Calculates weighted dominant resource fairness by progressive filling: beginning with the tasks that keep their
 * place, the role with the smallest share for its weight gets its next task, until nothing more fits. A task runs on
 * one machine: the one that has the least room left for it. Shares no code with the allocator.
 *
 * <p>It is algorithm 1 of "Dominant Resource Fairness: Fair Allocation of Multiple Resource Types" (Ghodsi and
 * others, 2011).
 */
public final class FairShares {
    private static final List<String> NAMES = List.of(Resources.CPUS, Resources.MEM, Resources.DISK, Resources.GPUS);

    private final Resources total;
    private final List<Resources> free;
    private final Map<String, Double> weights;
    private final Map<String, Quota> quotas;
    private final List<Demand> demands;
    private final Map<Demand, Integer> running = new LinkedHashMap<>();

    private FairShares(
            List<Resources> free, Map<String, Double> weights, Map<String, Quota> quotas, List<Demand> demands) {
        this.free = new ArrayList<>(free);
        this.weights = weights;
        this.quotas = quotas;
        this.demands = demands;
        demands.forEach(demand -> running.put(demand, demand.kept()));
        this.total = free.stream().reduce(used(demands), Resources::plus);
    }

    /**
     * The number of tasks of each demand, by its name.
     *
     * @param free what the kept tasks leave free on each machine
     * @param weights of roles; the default is 1
     * @param quotas of roles
     */
    public static Map<String, Integer> of(
            List<Resources> free, Map<String, Double> weights, Map<String, Quota> quotas, List<Demand> demands) {
        FairShares shares = new FairShares(free, weights, quotas, List.copyOf(demands));
        for (Optional<Demand> next = shares.next(); next.isPresent(); next = shares.next()) {
            shares.start(next.get());
        }
        Map<String, Integer> tasks = new LinkedHashMap<>();
        shares.running.forEach((demand, number) -> tasks.put(demand.name(), number));
        return tasks;
    }

    /** The largest part of the cluster's resources of one kind that these are. */
    public static double dominantShare(Resources some, Resources total) {
        return NAMES.stream()
                .filter(name -> total.milli(name) > 0)
                .mapToDouble(name -> (double) some.milli(name) / total.milli(name))
                .max()
                .orElse(0);
    }

    private void start(Demand demand) {
        Resources machine = machine(demand.task()).orElseThrow();
        free.set(free.indexOf(machine), machine.minus(demand.task()));
        running.merge(demand, 1, Integer::sum);
    }

    private Optional<Resources> machine(Resources task) {
        return free.stream()
                .filter(machine -> machine.contains(task))
                .min(Comparator.comparingDouble(machine -> dominantShare(machine, total)));
    }

    private Optional<Demand> next() {
        return demands.stream()
                .filter(demand -> running.getOrDefault(demand, 0) < demand.wanted() && fits(demand))
                .min(Comparator.<Demand>comparingDouble(demand ->
                                dominantShare(used(demand.role()), total) / weights.getOrDefault(demand.role(), 1.0))
                        .thenComparingDouble(demand -> dominantShare(used(List.of(demand)), total)));
    }

    private boolean fits(Demand demand) {
        Map<String, Value.Scalar> limits =
                quotas.getOrDefault(demand.role(), Quota.NONE).limits();
        Resources ofRole = used(demand.role()).plus(demand.task());
        Resources ofAll = used(demands).plus(demand.task());
        return machine(demand.task()).isPresent()
                && NAMES.stream().allMatch(name -> {
                    Value.Scalar limit = limits.get(name);
                    boolean isAllowed = limit == null || ofRole.milli(name) <= limit.milli();
                    return demand.task().milli(name) == 0
                            || (isAllowed
                                    && ofAll.milli(name) + guaranteedToOthers(demand.role(), name)
                                            <= total.milli(name));
                });
    }

    /** What is kept free for the guarantees of other roles. */
    private long guaranteedToOthers(String role, String name) {
        Set<String> others = new TreeSet<>(quotas.keySet());
        others.remove(role);
        return others.stream()
                .mapToLong(other -> {
                    Value.Scalar guarantee =
                            quotas.getOrDefault(other, Quota.NONE).guarantees().get(name);
                    return guarantee == null
                            ? 0
                            : Math.max(0, guarantee.milli() - used(other).milli(name));
                })
                .sum();
    }

    private Resources used(String role) {
        return used(
                demands.stream().filter(demand -> demand.role().equals(role)).toList());
    }

    private Resources used(List<Demand> some) {
        Map<String, Long> sums = new HashMap<>();
        for (Demand demand : some) {
            NAMES.forEach(
                    name -> sums.merge(name, demand.task().milli(name) * running.getOrDefault(demand, 0), Long::sum));
        }
        List<Resource> all = new ArrayList<>();
        sums.forEach((name, milli) -> {
            if (milli > 0) {
                all.add(new Resource(name, Resources.UNRESERVED, new Value.Scalar(milli)));
            }
        });
        return Resources.of(all);
    }
}
