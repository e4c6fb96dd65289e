package io.slipway.scheduler.volume;

import io.slipway.marathonapi.PathId;
import io.slipway.runtime.id.Ids;
import io.slipway.scheduler.decision.DecisionBuilder;
import io.slipway.scheduler.inplace.DataGate;
import io.slipway.scheduler.instance.InstanceId;
import io.slipway.scheduler.journal.Entry;
import io.slipway.scheduler.state.SchedulerCore;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Keeps the records of volumes in line with definitions and tasks during one term. On the owner's loop. */
public final class VolumeKeeper {
    private final SchedulerCore core;
    private final DataGate gate;
    private final Ids ids;
    private final Consumer<Consumer<NodeChoice>> nodes;
    private final Consumer<Consumer<DecisionBuilder>> decisions;
    private final Consumer<Set<PathId>> changed;
    private Map<InstanceId, String> obstacles = Map.of();

    /**
     * Creates one.
     *
     * @param nodes asks the master for its agents, and answers on the loop
     * @param changed gets the apps that may be able to start now, whenever there is something new to publish
     */
    public VolumeKeeper(
            SchedulerCore core,
            DataGate gate,
            Ids ids,
            Consumer<Consumer<NodeChoice>> nodes,
            Consumer<Consumer<DecisionBuilder>> decisions,
            Consumer<Set<PathId>> changed) {
        this.core = core;
        this.gate = gate;
        this.ids = ids;
        this.nodes = nodes;
        this.decisions = decisions;
        this.changed = changed;
    }

    /** Records what is missing, and notices the obstacles that have gone. */
    public void run() {
        List<Entry> found = FoundData.records(core, gate.users(), ids);
        if (!found.isEmpty()) {
            decisions.accept(builder -> found.forEach(builder::record));
        }
        report(!found.isEmpty());
        if (!NewVolumes.waiting(core, gate.users()).isEmpty()) {
            nodes.accept(choice -> {
                decisions.accept(builder -> new NewVolumes(builder, choice, ids).create());
                report(true);
            });
        }
    }

    private void report(boolean recorded) {
        Map<InstanceId, String> before = obstacles;
        obstacles = gate.obstacles();
        if (recorded || !obstacles.equals(before)) {
            changed.accept(before.keySet().stream()
                    .filter(id -> !obstacles.containsKey(id))
                    .map(InstanceId::app)
                    .collect(Collectors.toCollection(TreeSet::new)));
        }
    }
}
