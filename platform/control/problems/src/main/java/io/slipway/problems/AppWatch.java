package io.slipway.problems;

import io.slipway.endpoints.Proxies;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.mesosapi.AgentId;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.Run;
import io.slipway.scheduler.instance.VolumeLocation;
import io.slipway.scheduler.snapshot.InstanceState;
import io.slipway.scheduler.snapshot.SchedulerSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Judges apps by their instances, their nodes and their routes together. Pure; for one leadership. */
final class AppWatch {
    private final Streaks<AgentId> silences = new Streaks<>();
    private final RouteChecks routes = new RouteChecks();
    private final PlannedWork planned;

    /** @param updating the apps that a deployment changes, and that had instances before */
    record Round(
            List<AppState> apps,
            Set<PathId> updating,
            List<VolumeLocation> volumes,
            List<Proxies.About> balancers,
            Inspection.Nodes nodes) {
        static Round of(SchedulerSnapshot snapshot, List<Proxies.About> balancers, Inspection.Nodes nodes) {
            Set<PathId> updating = snapshot.active().stream()
                    .flatMap(deployment -> deployment.before().values().stream())
                    .filter(before -> before.instances() > 0 || before.isOnEveryNode())
                    .map(RunSpec::id)
                    .collect(Collectors.toSet());
            return new Round(AppState.all(snapshot), updating, snapshot.volumes(), balancers, nodes);
        }
    }

    AppWatch(PlannedWork planned) {
        this.planned = planned;
    }

    List<Finding> find(Round round, AppProblems check, long nanos) {
        Set<AgentId> silent = round.nodes.health().stream()
                .filter(node -> !node.answered() && !node.mesosId().isEmpty())
                .map(node -> new AgentId(node.mesosId()))
                .collect(Collectors.toSet());
        silences.observe(silent, nanos);
        Set<AgentId> down = silent.stream()
                .filter(agent -> silences.hasLasted(agent, NodeProblems.SILENCE))
                .collect(Collectors.toSet());
        routes.observe(round.balancers, round.apps, nanos);
        planned.observe(round.nodes.deactivations(), round.apps, nanos);
        Map<PathId, List<VolumeLocation>> volumes =
                round.volumes.stream().collect(Collectors.groupingBy(VolumeLocation::app));
        List<Finding> found = new ArrayList<>();
        for (AppState app : round.apps) {
            List<VolumeLocation> awaited = volumes.getOrDefault(app.spec().id(), List.of()).stream()
                    .filter(volume ->
                            app.in(InstanceState.WAITING).stream().anyMatch(one -> one.index() == volume.index()))
                    .toList();
            boolean updating = round.updating.contains(app.spec().id());
            Circumstances around = new Circumstances(
                    routes.outage(app, updating, check.now()),
                    routes.reaches(app),
                    updating,
                    planned.drainedNode(app, awaited),
                    nodes(app, silent, awaited));
            check.find(app.without(down), around).ifPresent(found::add);
        }
        return found;
    }

    private static List<String> nodes(AppState app, Set<AgentId> silent, List<VolumeLocation> awaited) {
        Stream<Instance> placed = silent.isEmpty() ? Stream.empty() : app.placed();
        return Stream.concat(
                        placed.map(Instance::placed)
                                .filter(run -> silent.contains(run.agentId()))
                                .map(Run::hostname),
                        awaited.stream().map(VolumeLocation::hostname))
                .distinct()
                .sorted()
                .toList();
    }
}
