package io.slipway.overview.capacity;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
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
import org.jspecify.annotations.Nullable;

/**
 * The answer of {@code GET /slipway/v1/capacity}.
 *
 * @param cluster of the registered agents
 * @param nodes the fullest first, then those that are away
 * @param teams those that book most first
 * @param oversized those that would free most first
 * @param without null if no agent takes tasks
 */
record CapacityReport(
        Load cluster,
        List<OfNode> nodes,
        List<OfTeam> teams,
        List<Oversized> oversized,
        @Nullable NodeLoss without) {
    record OfNode(
            String id,
            String host,
            String status,
            @JsonUnwrapped Load load) {}

    record OfTeam(String id, @JsonUnwrapped Load load) {}

    /**
     * @param without the id or host name of the node to do without; empty for the largest
     * @param observed for how long an app must have been measured to get a suggestion
     */
    static CapacityReport of(ClusterState state, String without, Duration observed, Sight sight) {
        Measured measured = new Measured(state.master().agents());
        List<Workload> workloads = Workload.all(state);
        List<Task> tasks = workloads.stream()
                .flatMap(workload -> workload.tasks().stream())
                .toList();
        Load cluster = Load.of(state.master().agents(), tasks, measured);
        Map<String, List<Task>> byTeam = new TreeMap<>();
        workloads.forEach(workload -> byTeam.computeIfAbsent(workload.team(), any -> new ArrayList<>())
                .addAll(workload.tasks()));
        List<OfTeam> teams = byTeam.entrySet().stream()
                .map(team -> new OfTeam(team.getKey(), Load.of(List.of(), team.getValue(), measured)))
                .sorted(Comparator.comparingDouble(team -> -share(team.load, cluster)))
                .toList();
        List<Oversized> oversized = workloads.stream()
                .filter(workload -> sight.sees(workload.team()))
                .flatMap(workload -> oversized(state.scheduler(), workload, measured, observed).stream())
                .sorted(Comparator.comparingDouble(app -> -app.gain(cluster)))
                .toList();
        return new CapacityReport(
                cluster,
                nodes(state.master(), tasks, measured),
                teams,
                oversized,
                NodeLoss.of(state, workloads, without, sight).orElse(null));
    }

    private static Optional<Oversized> oversized(
            Outlook scheduler, Workload workload, Measured measured, Duration observed) {
        FrameworkId framework = workload.tasks().get(0).frameworkId();
        return Optional.ofNullable(workload.spec())
                .flatMap(spec -> Oversized.of(
                        spec,
                        scheduler.instances().getOrDefault(spec.id(), List.of()),
                        task -> measured.of(framework, task),
                        observed));
    }

    private static List<OfNode> nodes(MasterView master, List<Task> tasks, Measured measured) {
        Map<AgentId, List<Task>> byAgent = tasks.stream().collect(Collectors.groupingBy(Task::agentId));
        List<OfNode> nodes = new ArrayList<>();
        for (AgentView agent : master.agents()) {
            Load load = Load.of(List.of(agent), byAgent.getOrDefault(agent.id(), List.of()), measured);
            nodes.add(new OfNode(agent.id().value(), agent.info().hostname(), NodeRows.status(agent), load));
        }
        nodes.sort(Comparator.<OfNode>comparingDouble(node -> -share(node.load, node.load))
                .thenComparing(OfNode::host)
                .thenComparing(OfNode::id));
        Load none = Load.of(List.of(), List.of(), measured);
        master.awaited().forEach((id, info) -> nodes.add(new OfNode(id.value(), info.hostname(), "awaited", none)));
        master.unreachable()
                .forEach(away -> nodes.add(
                        new OfNode(String.valueOf(away.info().id()), away.info().hostname(), "unreachable", none)));
        return nodes;
    }

    private static double share(Load part, Load whole) {
        return Math.max(
                part.cpus().booked() / whole.cpus().total(),
                part.mem().booked() / whole.mem().total());
    }
}
