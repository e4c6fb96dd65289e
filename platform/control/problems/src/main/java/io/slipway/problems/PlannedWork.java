package io.slipway.problems;

import io.slipway.marathonapi.PathId;
import io.slipway.master.health.NodeHealth;
import io.slipway.master.journal.Deactivation;
import io.slipway.mesosapi.AgentId;
import io.slipway.runtime.health.Problem;
import io.slipway.runtime.health.RestoreWait;
import io.slipway.runtime.health.UnitHealth;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.Run;
import io.slipway.scheduler.instance.VolumeLocation;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Knows the drains and the restore that are under way, whose effects need nobody. Pure; for one leadership. */
final class PlannedWork {
    /** A drain that lasts longer may have been forgotten. The command of a patch may take an hour. */
    private static final Duration DRAIN_MAX = Duration.ofHours(2);

    /** For so long after a drain, instances may take to start again. */
    private static final Duration RETURN = Duration.ofMinutes(5);

    private static final Duration RESTORE_MAX = Duration.ofMinutes(5);

    /** After a restore, the masters do not know the state of nodes and apps until the agents have reported. */
    private static final Set<String> OF_RESTORES =
            Set.of(NodeHealth.DOWN, UnitHealth.UNHEALTHY, AppProblems.FAILING, RestoreWait.KIND);

    private final Streaks<AgentId> drains = new Streaks<>();
    private final Streaks<String> kinds = new Streaks<>();
    private final Map<AgentId, Long> drainedNanos = new HashMap<>();

    /** Each app as it last was with all its instances. */
    private Map<PathId, AppState> complete = Map.of();

    void observe(Map<AgentId, Deactivation> deactivations, List<AppState> apps, long nanos) {
        Set<AgentId> draining = deactivations.entrySet().stream()
                .filter(one -> one.getValue().drain() != null)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        drains.observe(draining, nanos);
        deactivations.forEach((agent, state) -> {
            Deactivation.Drain drain = state.drain();
            if (drain != null
                    && !drains.hasLasted(
                            agent, DRAIN_MAX.plus(Objects.requireNonNullElse(drain.finishLimit(), Duration.ZERO)))) {
                drainedNanos.put(agent, nanos);
            }
        });
        drainedNanos.values().removeIf(last -> nanos - last > RETURN.toNanos());
        Map<PathId, AppState> next = new HashMap<>();
        apps.forEach(app -> next.put(
                app.spec().id(),
                app.lacksInstances() ? complete.getOrDefault(app.spec().id(), app) : app));
        complete = next;
    }

    /**
     * The drained node that an app has run on, or waits for; empty if there is none.
     *
     * @param awaited the volumes of its waiting instances
     */
    String drainedNode(AppState app, List<VolumeLocation> awaited) {
        if (drainedNanos.isEmpty()) {
            return "";
        }
        return Stream.concat(
                        awaited.stream()
                                .filter(volume -> drainedNanos.containsKey(volume.agentId()))
                                .map(VolumeLocation::hostname),
                        Stream.concat(
                                        app.placed(),
                                        complete.getOrDefault(app.spec().id(), app)
                                                .placed())
                                .map(Instance::placed)
                                .filter(run -> drainedNanos.containsKey(run.agentId()))
                                .map(Run::hostname))
                .findFirst()
                .orElse("");
    }

    /** Leaves out the new findings that a restore explains. */
    List<Finding> withoutRestore(List<Finding> found, Predicate<Problem> open, long nanos) {
        Set<String> present = found.stream().map(one -> one.problem().kind()).collect(Collectors.toSet());
        kinds.observe(present, nanos);
        boolean restoring = present.contains(RestoreWait.KIND) && !kinds.hasLasted(RestoreWait.KIND, RESTORE_MAX);
        return found.stream()
                .filter(one -> !restoring
                        || open.test(one.problem())
                        || !OF_RESTORES.contains(one.problem().kind()))
                .toList();
    }
}
