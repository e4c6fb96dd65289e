package io.slipway.scheduler.moves;

import io.slipway.client.Capacity;
import io.slipway.client.Capacity.AppSpread;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.mesosapi.Fleet;
import io.slipway.placement.Room;
import io.slipway.placement.Strategy;
import io.slipway.runtime.time.Clock;
import io.slipway.scheduler.decision.DecisionBuilder;
import io.slipway.scheduler.deployment.DisruptionBudget;
import io.slipway.scheduler.inplace.DataGate;
import io.slipway.scheduler.instance.Goal;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.state.SchedulerCore;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;

/** Decides the moves that depend on the room of all agents, for one term of leadership. On the owner's loop. */
public final class Moves {
    private final SchedulerCore core;
    private final Clock clock;
    private final Function<Fleet, Survey> surveys;
    private final Consumer<PathId> stoppedFirst;
    private final Rebalancer rebalancer;

    /** @param stoppedFirst gets each app of which an instance stops to make room for its replacement */
    public Moves(
            SchedulerCore core,
            Clock clock,
            DataGate gate,
            Set<String> defaultRoles,
            Strategy strategy,
            Function<PathId, DisruptionBudget> budgets,
            Consumer<PathId> stoppedFirst) {
        this.core = core;
        this.clock = clock;
        this.surveys = fleet -> new Survey(core, gate, new Room(fleet, strategy), defaultRoles, strategy, budgets);
        this.stoppedFirst = stoppedFirst;
        this.rebalancer = new Rebalancer(stoppedFirst);
    }

    /** Whether {@link #step} has something to look at. */
    public boolean isDue() {
        return rebalancer.isDue(clock.nanoTime()) || !core.instances().moving().isEmpty();
    }

    /** Takes the next steps, and returns the apps that they change. */
    public Set<PathId> step(DecisionBuilder builder, Fleet fleet) {
        Set<PathId> changed = new TreeSet<>();
        if (!fleet.complete()) {
            return changed;
        }
        Survey survey = surveys.apply(fleet);
        core.instances().moving().stream()
                .map(Instance::app)
                .distinct()
                .flatMap(id -> core.runSpec(id).stream())
                .flatMap(app -> Departures.stoppingFirst(survey, app).stream())
                .takeWhile(any -> !builder.isFull())
                .forEach(instance -> {
                    builder.dismiss(instance, Goal.STOPPED, "its agent is being drained");
                    changed.add(instance.app());
                    stoppedFirst.accept(instance.app());
                });
        changed.addAll(rebalancer.step(builder, survey, clock.nanoTime()));
        return changed;
    }

    /** Whether an app needs one instance more, to replace one that moves. */
    public boolean needsExtra(PathId app) {
        return rebalancer.overlap(app).filter(move -> move.isCurrent(core)).isPresent();
    }

    /** Whether an instance is being replaced on a better node. */
    public boolean isDeparting(Instance instance) {
        return rebalancer
                .overlap(instance.app())
                .filter(move -> move.source.id().equals(instance.id()))
                .isPresent();
    }

    /**
     * The apps that depend on one node or zone although another has room; empty until that is known. Any thread.
     */
    public Optional<List<AppSpread>> lost() {
        return rebalancer.lost();
    }

    /**
     * Spreads each present app once, also without automatic rebalancing. That waits until the app serves and another
     * node has room, which may be long after a request would have been dropped.
     */
    public void spreadOnce() {
        rebalancer.spreadOnce(core.root()
                .allRunSpecs()
                .filter(app -> app.instances() > 1)
                .map(RunSpec::id)
                .toList());
    }

    /** @param rebalance whether to begin spreading the apps at or below the path evenly */
    public Capacity.Spread report(Fleet fleet, PathId path, boolean rebalance) {
        if (core.root().group(path).isEmpty() && core.runSpec(path).isEmpty()) {
            throw new ApiError(404, "there is no app, pod or group " + path + "; see 'slipway app list'");
        }
        Survey survey = surveys.apply(fleet);
        if (rebalance) {
            rebalancer.request(survey, path, clock.nanoTime());
        }
        return new Capacity.Spread(core.rebalances(), rebalancer.report(survey, path, clock.nanoTime()));
    }
}
