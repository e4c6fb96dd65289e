package io.slipway.scheduler.deployment;

import io.slipway.marathonapi.RunSpec;
import io.slipway.runtime.skew.StoredTimes;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.InstanceId;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The next step for one of the two versions of a release. Surplus instances stop. Those on drained agents, and the
 * sentenced ones one by one, stop when a replacement serves. Pure.
 *
 * @param start how many instances lack
 * @param stop the instances to stop, in order, with the reasons
 */
public record KeepRules(int start, Map<Instance, String> stop) {
    /** How long a replacement without health checks runs before a restart goes on. */
    private static final Duration SETTLING = Duration.ofSeconds(5);

    /** @param present the instances of this version that count */
    public static KeepRules of(
            RunSpec version,
            List<Instance> present,
            int wanted,
            Set<InstanceId> sentenced,
            Set<InstanceId> serving,
            Instant now) {
        Optional<Instance> restarted =
                present.stream().filter(one -> sentenced.contains(one.id())).findFirst();
        Map<Boolean, List<Instance>> leaves = present.stream()
                .collect(Collectors.partitioningBy(one -> one.isMoving() || restarted.equals(Optional.of(one))));
        List<Instance> leaving = leaves.getOrDefault(true, List.of());
        List<Instance> staying = leaves.getOrDefault(false, List.of());
        boolean settles = restarted.isPresent() && !version.hasHealthChecks();
        long ready = staying.stream()
                .filter(one ->
                        serving.contains(one.id()) && (!settles || StoredTimes.hasPassed(one.since(), SETTLING, now)))
                .count();
        Map<Instance, String> stop = new LinkedHashMap<>();
        KillOrder.choose(version, staying, Set.of(), serving, staying.size() - wanted)
                .forEach(one -> stop.put(one, "the release needs fewer instances of its version"));
        KillOrder.choose(version, leaving, Set.of(), Set.of(), (int) Math.min(wanted, ready) + leaving.size() - wanted)
                .forEach(one -> stop.put(one, one.isMoving() ? "its agent is being drained" : "the app is restarted"));
        return new KeepRules(Math.max(0, wanted - staying.size()), stop);
    }
}
