package io.slipway.universe.framework;

import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.Demand;
import io.slipway.resources.Resources;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Tells the master for which of the waiting tasks it may preempt others. Pure. */
final class Demands {
    private Demands() {}

    /** Only machines that are known to suit a task are named, so that nothing is preempted in vain. */
    static Call.Waiting of(List<PendingTask> pending, String role, List<Machine> machines) {
        List<Demand> demands = pending.stream()
                .filter(task -> task.sharing().preempts())
                .collect(Collectors.groupingBy(PendingTask::workload, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(equal -> demand(equal.get(0), equal.size(), role, machines))
                .toList();
        boolean others = pending.stream().anyMatch(task -> !task.sharing().preempts());
        return demands.isEmpty() ? Call.Waiting.NONE : new Call.Waiting(demands, others ? Set.of(role) : Set.of());
    }

    private static Demand demand(PendingTask task, int count, String role, List<Machine> machines) {
        Set<AgentId> suitable = machines.stream()
                .filter(machine -> machine.suits(task))
                .map(machine -> new AgentId(machine.id()))
                .collect(Collectors.toSet());
        return new Demand(
                task.workload(),
                role,
                Objects.requireNonNull(task.sharing().priority()),
                count,
                task.size().resources(),
                0,
                Set.of(role, Resources.UNRESERVED),
                suitable,
                List.of());
    }
}
