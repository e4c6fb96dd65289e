package io.slipway.overview.capacity;

import io.slipway.client.Capacity;
import io.slipway.client.Capacity.Load;
import io.slipway.client.Capacity.Oversized;
import io.slipway.http.paths.Sight;
import io.slipway.master.tasks.Task;
import io.slipway.master.view.AgentView;
import io.slipway.master.view.MasterView;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.overview.rows.NodeRows;
import io.slipway.scheduler.operations.Outlook;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Makes the response to {@code GET /slipway/v1/capacity}. */
final class CapacityReport {
    private CapacityReport() {}

    /**
     * @param without the id or host name of the node to do without; empty for the largest
     * @param observed for how long an app must have been measured to get a suggestion
     */
    static Capacity.Report of(ClusterState state, String without, Duration observed, Sight sight) {
        Measured measured = new Measured(state.master().agents());
        List<Workload> workloads = Workload.all(state);
        List<Task> tasks = workloads.stream()
                .flatMap(workload -> workload.tasks().stream())
                .toList();
        Load cluster = Loads.of(state.master().agents(), tasks, measured);
        Map<String, List<Task>> byTeam = new TreeMap<>();
        workloads.forEach(workload -> byTeam.computeIfAbsent(workload.team(), any -> new ArrayList<>())
                .addAll(workload.tasks()));
        List<Load> teams = byTeam.entrySet().stream()
                .map(team -> Loads.of(List.of(), team.getValue(), measured).named(team.getKey(), "", ""))
                .sorted(Comparator.comparingDouble(team -> -share(team, cluster)))
                .toList();
        List<Oversized> oversized = workloads.stream()
                .filter(workload -> sight.sees(workload.team()))
                .flatMap(workload -> oversized(state.scheduler(), workload, measured, observed).stream())
                .sorted(Comparator.comparingDouble(app -> -Rightsizing.gain(app, cluster)))
                .toList();
        return new Capacity.Report(
                cluster,
                nodes(state.master(), tasks, measured),
                teams,
                oversized,
                NodeLoss.of(state, workloads, without, sight));
    }

    private static Optional<Oversized> oversized(
            Outlook scheduler, Workload workload, Measured measured, Duration observed) {
        FrameworkId framework = workload.tasks().get(0).frameworkId();
        return Optional.ofNullable(workload.spec())
                .flatMap(spec -> Rightsizing.of(
                        spec,
                        scheduler.instances().getOrDefault(spec.id(), List.of()),
                        task -> measured.of(framework, task),
                        observed));
    }

    private static List<Load> nodes(MasterView master, List<Task> tasks, Measured measured) {
        Map<AgentId, List<Task>> byAgent = tasks.stream().collect(Collectors.groupingBy(Task::agentId));
        List<Load> nodes = new ArrayList<>();
        for (AgentView agent : master.agents()) {
            Load load = Loads.of(List.of(agent), byAgent.getOrDefault(agent.id(), List.of()), measured);
            nodes.add(load.named(agent.id().value(), agent.info().hostname(), NodeRows.status(agent)));
        }
        nodes.sort(Comparator.<Load>comparingDouble(node -> -share(node, node))
                .thenComparing(Load::host)
                .thenComparing(Load::id));
        Load none = Loads.of(List.of(), List.of(), measured);
        master.awaited().forEach((id, info) -> nodes.add(none.named(id.value(), info.hostname(), "awaited")));
        master.unreachable()
                .forEach(away -> nodes.add(
                        none.named(String.valueOf(away.info().id()), away.info().hostname(), "unreachable")));
        return nodes;
    }

    private static double share(Load part, Load whole) {
        return Math.max(
                part.cpus().booked() / whole.cpus().total(),
                part.mem().booked() / whole.mem().total());
    }
}
