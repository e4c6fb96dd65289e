package io.slipway.access.policy;

import io.slipway.marathonapi.PathId;
import io.slipway.runtime.collections.PersistentMap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * All policies of a cluster. Immutable.
 *
 * @param enforces false while they are only reported
 * @param hidesDefinitions whether users only see the definitions of their own paths
 */
public record PolicyState(boolean enforces, boolean hidesDefinitions, PersistentMap<PathId, Policy> policies) {
    /** That of a cluster without logins, and of an upgraded one. */
    public static final PolicyState EMPTY = new PolicyState(false, false, PersistentMap.of());

    /** What is set for exactly this path. */
    public Policy at(PathId path) {
        return policies.getOrDefault(path, Policy.NONE);
    }

    /** The path and those above it, the nearest first. */
    public static List<PathId> upwards(PathId path) {
        return Stream.iterate(path, PathId::parent)
                .limit(path.segments().size() + 1L)
                .toList();
    }

    /** What the nearest rule about it says; empty if there is none. */
    public Optional<Boolean> ruling(PathId path, Permit wanted) {
        Optional<Boolean> decided = at(path).decide(wanted);
        return decided.isPresent() || path.segments().isEmpty() ? decided : ruling(path.parent(), wanted);
    }

    /** Whether a confined workload at this path may have it. */
    public boolean allows(PathId path, Permit wanted) {
        return ruling(path, wanted).orElseGet(() -> Baseline.allows(wanted));
    }

    /** The budget of a path for its definitions and secrets. */
    public int storageMb(PathId path) {
        return upwards(path).stream()
                .mapToInt(above -> at(above).storageMb())
                .filter(set -> set > 0)
                .findFirst()
                .orElse(Baseline.STORAGE_MB);
    }

    /** The highest percentage of its instances that an app at this path can protect from disruptions. */
    public int protectedPercent(PathId path) {
        int percent = 100;
        while (enforces
                && percent > 0
                && !ruling(path, new Permit(Power.PROTECTED, String.valueOf(percent)))
                        .orElse(true)) {
            percent--;
        }
        return percent;
    }

    public PolicyState withSwitches(boolean enforce, boolean hide) {
        return new PolicyState(enforce, hide, policies);
    }

    /** A copy in which the policy of a path is changed. */
    public PolicyState with(PathId path, UnaryOperator<Policy> change) {
        Policy policy = change.apply(at(path));
        return new PolicyState(
                enforces,
                hidesDefinitions,
                policy.equals(Policy.NONE) ? policies.without(path) : policies.with(path, policy));
    }

    /** A copy without all that is set at and below a path. */
    public PolicyState without(PathId path) {
        PolicyState rest = this;
        for (PathId set : policies.keySet()) {
            rest = set.isWithin(path) ? rest.with(set, any -> Policy.NONE) : rest;
        }
        return rest;
    }

    /** The rules at, above and below a path as lines such as {@code /shop: allow root}. */
    public List<String> describe(PathId path) {
        return policies.keySet().stream()
                .filter(set -> set.isWithin(path) || path.isWithin(set))
                .flatMap(set -> at(set).rules().stream()
                        .map(rule -> set + (rule.allow() ? ": allow " : ": deny ") + rule.permit()))
                .toList();
    }

    PolicyState apply(PolicyRecord record) {
        if (record instanceof PolicyRecord.Switched switched) {
            return withSwitches(switched.enforces(), switched.hidesDefinitions());
        } else if (record instanceof PolicyRecord.PolicySet set) {
            return with(set.path(), before -> set.policy());
        }
        throw new IllegalStateException("unknown record " + record);
    }

    /** The records that lead to {@code next}. Other threads see each step, so what a step needs comes before it. */
    List<PolicyRecord> recordsTo(PolicyState next) {
        List<PolicyRecord> records = new ArrayList<>();
        Stream.concat(policies.keySet().stream(), next.policies.keySet().stream())
                .filter(path -> !at(path).equals(next.at(path)))
                .distinct()
                .sorted(Comparator.reverseOrder())
                .forEach(path -> records.add(new PolicyRecord.PolicySet(path, next.at(path))));
        if (enforces != next.enforces || hidesDefinitions != next.hidesDefinitions) {
            records.add(new PolicyRecord.Switched(next.enforces, next.hidesDefinitions));
        }
        return records;
    }
}
