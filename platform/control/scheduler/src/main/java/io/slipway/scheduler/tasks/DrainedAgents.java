package io.slipway.scheduler.tasks;

import io.slipway.marathonapi.RunSpec;
import io.slipway.mesosapi.AgentId;
import io.slipway.replication.Decision;
import io.slipway.scheduler.decision.DecisionBuilder;
import io.slipway.scheduler.decision.Effect;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.journal.Entry;
import io.slipway.scheduler.state.SchedulerCore;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Cancels the replacement of instances when their drained agent is used again. Replacements that were already started
 * are then surplus, and are stopped first.
 */
public final class DrainedAgents {
    private DrainedAgents() {}

    /** Keeps the instances whose agent is {@code inUse}. Returns how many there are. */
    public static Decision<Entry, Effect, Integer> stay(
            DecisionBuilder builder, List<Instance> moving, Predicate<AgentId> inUse) {
        int staying = 0;
        for (Instance instance : moving) {
            if (inUse.test(instance.placed().agentId()) && !builder.isFull()) {
                Optional<Instant> config = configVersion(builder.core(), instance);
                if (config.isPresent()) {
                    builder.put(instance.staying(config.get()));
                    staying++;
                }
            }
        }
        return builder.decide(staying);
    }

    /** An instance whose version is no longer stored is out of date in any case. */
    private static Optional<Instant> configVersion(SchedulerCore core, Instance instance) {
        return core.trees().versions(instance.app()).stream()
                .filter(app -> app.version().equals(instance.version()))
                .map(RunSpec::versionInfo)
                .map(info -> info.lastConfigChangeAt())
                .findFirst();
    }
}
