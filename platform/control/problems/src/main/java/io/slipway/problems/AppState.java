package io.slipway.problems;

import io.slipway.marathonapi.RunSpec;
import io.slipway.mesosapi.AgentId;
import io.slipway.overview.rows.ServiceRows;
import io.slipway.scheduler.instance.Failure;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.snapshot.InstanceState;
import io.slipway.scheduler.snapshot.SchedulerSnapshot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * An app or pod with its instances by state.
 *
 * @param failures those that count against its present definition, newest first
 */
record AppState(RunSpec spec, int wanted, Map<InstanceState, List<Instance>> instances, List<Failure> failures) {
    static List<AppState> all(SchedulerSnapshot snapshot) {
        List<AppState> all = new ArrayList<>();
        ServiceRows.visit(
                snapshot.root(),
                spec -> all.add(of(
                        spec,
                        snapshot.wanted(spec),
                        snapshot.instances().getOrDefault(spec.id(), List.of()),
                        snapshot.failures().getOrDefault(spec.id(), List.of()))));
        return all;
    }

    static AppState of(RunSpec spec, int wanted, List<Instance> instances, List<Failure> failures) {
        Map<InstanceState, List<Instance>> byState = new EnumMap<>(InstanceState.class);
        instances.forEach(one -> byState.computeIfAbsent(InstanceState.of(spec, one), state -> new ArrayList<>())
                .add(one));
        return new AppState(
                spec,
                wanted,
                byState,
                failures.stream().filter(one -> one.countsAgainst(spec)).toList());
    }

    /** Counts the instances on these agents as unreachable, which the scheduler only does after a minute or more. */
    AppState without(Set<AgentId> down) {
        if (down.isEmpty()) {
            return this;
        }
        Map<InstanceState, List<Instance>> byState = new EnumMap<>(InstanceState.class);
        instances.forEach((state, some) -> some.forEach(one -> {
            boolean lost = one.isActive()
                    && !one.isPaused()
                    && down.contains(one.placed().agentId());
            byState.computeIfAbsent(lost ? InstanceState.UNREACHABLE : state, any -> new ArrayList<>())
                    .add(one);
        }));
        return new AppState(spec, wanted, byState, failures);
    }

    Stream<Instance> placed() {
        return instances.values().stream().flatMap(List::stream).filter(one -> one.run() != null);
    }

    boolean lacksInstances() {
        return count(InstanceState.READY) < expected();
    }

    List<Instance> in(InstanceState state) {
        return instances.getOrDefault(state, List.of());
    }

    int count(InstanceState state) {
        return in(state).size();
    }

    /** How many instances should serve: a paused one is out of service on purpose. */
    int expected() {
        return wanted - count(InstanceState.PAUSED);
    }

    /** Since when the first of its instances in this state has been in it, if that is before {@code limit}. */
    Optional<Instant> since(InstanceState state, Instant limit) {
        return in(state).stream().map(Instance::since).filter(limit::isAfter).min(Comparator.naturalOrder());
    }
}
