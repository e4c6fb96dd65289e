package io.slipway.overview.capacity;

import io.slipway.client.Capacity.Fit;
import io.slipway.client.Capacity.Loss;
import io.slipway.http.paths.Sight;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.master.tasks.Task;
import io.slipway.mesosapi.Fleet;
import io.slipway.mesosapi.TaskPriority;
import io.slipway.placement.AcceptedRoles;
import io.slipway.placement.Node;
import io.slipway.placement.Requirements;
import io.slipway.placement.Room;
import io.slipway.resources.Resources;
import io.slipway.resources.Revocable;
import io.slipway.scheduler.deployment.KillOrder;
import io.slipway.scheduler.instance.Instance;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToDoubleFunction;

/** Works out what would happen to the tasks of a node if it were lost. */
final class NodeLoss {
    private NodeLoss() {}

    /**
     * @param name the node's host name, its id or the last part of that; empty for the largest that takes tasks
     * @throws ApiError 404 if no connected node has the name, 400 if several have
     */
    static Optional<Loss> of(ClusterState state, List<Workload> workloads, String name, Sight sight) {
        return (name.isEmpty() ? largest(state.fleet()) : Optional.of(named(state.fleet(), name)))
                .map(agent -> of(state, workloads, Node.of(agent), sight));
    }

    private static Loss of(ClusterState state, List<Workload> workloads, Node lost, Sight sight) {
        List<Workload> affected = workloads.stream()
                .map(workload -> workload.on(lost.agentId()))
                .filter(workload -> !workload.tasks().isEmpty())
                .sorted(Comparator.<Workload>comparingInt(
                                workload -> -workload.priority().orElse(TaskPriority.MAX + 1))
                        .thenComparingLong(workload ->
                                -Workload.size(workload.tasks().get(0)).milli(Resources.CPUS))
                        .thenComparing(Workload::id))
                .toList();
        Room room = new Room(state.fleet(), state.scheduler().strategy());
        affected.stream()
                .flatMap(workload -> workload.tasks().stream())
                .map(Task::info)
                .filter(task -> task.volumes().isEmpty())
                .forEach(task -> {
                    room.release(new Room.Seat(lost, task.role(), task.resources()));
                    state.preemption().charge(task.role(), task.resources(), -1);
                });
        state.preemption().lose(room.free(lost.agentId()));
        room.close(lost.agentId());
        Set<String> tied = new TreeSet<>();
        state.scheduler().volumes().values().stream()
                .flatMap(List::stream)
                .filter(volume -> volume.agentId().equals(lost.agentId()))
                .forEach(volume -> tied.add(volume.app().toString()));
        List<Fit> moves = new ArrayList<>();
        for (Workload workload : affected) {
            RunSpec spec = workload.spec();
            if (workload.tasks().stream().anyMatch(Workload::keepsData)
                    || (spec != null && state.scheduler().access(spec).nodes().contains(lost.agentId()))) {
                tied.add(workload.id());
            } else if (spec == null || !spec.scheduling().everyNode()) {
                Fit fit = move(state, room, workload, lost);
                moves.add(sight.sees(workload.team()) ? fit : fit.withoutReasons());
            }
        }
        boolean fits =
                moves.stream().allMatch(fit -> fit.fits() && fit.preempts().isEmpty());
        return new Loss(lost.agentId().value(), lost.hostname(), fits, moves, List.copyOf(tied));
    }

    private static Fit move(ClusterState state, Room room, Workload workload, Node lost) {
        RunSpec spec = workload.spec();
        Task first = workload.tasks().get(0);
        int count = workload.tasks().size();
        List<Node> siblings = List.of();
        if (spec != null && first.frameworkId().equals(state.scheduler().framework())) {
            List<Node> all = KillOrder.nodes(state.scheduler().instances().getOrDefault(spec.id(), List.of()).stream()
                    .filter(Instance::counts)
                    .toList());
            siblings = all.stream()
                    .filter(node -> !node.agentId().equals(lost.agentId()))
                    .toList();
            count = all.size() - siblings.size();
        }
        Requirements wanted = spec == null
                ? bySize(PathId.ROOT.child(workload.team().substring(1)), first, count)
                : Requirements.of(spec, state.scheduler().defaultRoles());
        Trial trial = new Trial(room, state, wanted, workload.priority(), siblings);
        trial.start(count);
        return trial.result(workload.id(), count, List.of());
    }

    /** Other frameworks keep their constraints to themselves. */
    private static Requirements bySize(PathId team, Task task, int count) {
        Resources size = Workload.size(task);
        String role = task.info().role();
        AcceptedRoles roles =
                new AcceptedRoles(role, new TreeSet<>(List.of(Resources.UNRESERVED, role)), Revocable.isIn(size));
        Resources known = Revocable.plain(size)
                .filter(one -> List.of(Resources.CPUS, Resources.MEM, Resources.DISK, Resources.GPUS)
                        .contains(one.name()));
        return new Requirements(team, count, known, List.of(), roles, List.of(), null, null, List.of());
    }

    /** By its shares of all CPUs and all memory; of equal ones the fullest. */
    private static Optional<Fleet.Member> largest(Fleet fleet) {
        double cpus = fleet.agents().stream()
                .mapToLong(agent -> agent.total().milli(Resources.CPUS))
                .sum();
        double mem = fleet.agents().stream()
                .mapToLong(agent -> agent.total().milli(Resources.MEM))
                .sum();
        ToDoubleFunction<Resources> share = some -> some.milli(Resources.CPUS) / cpus + some.milli(Resources.MEM) / mem;
        return fleet.agents().stream()
                .filter(Fleet.Member::open)
                .max(Comparator.<Fleet.Member>comparingDouble(agent -> share.applyAsDouble(agent.total()))
                        .thenComparingDouble(agent -> -share.applyAsDouble(fleet.room()
                                .agents()
                                .getOrDefault(agent.id(), Resources.EMPTY)
                                .filter(one -> one.traits().claim() == null))));
    }

    private static Fleet.Member named(Fleet fleet, String name) {
        List<Fleet.Member> found = fleet.agents().stream()
                .filter(agent -> ("-" + agent.id()).endsWith("-" + name)
                        || agent.hostname().equals(name))
                .toList();
        if (found.isEmpty()) {
            throw new ApiError(
                    404, "No connected node has the id or host name '" + name + "'; see 'slipway node list'.");
        }
        if (found.size() > 1) {
            throw ApiError.badRequest(found.size() + " nodes have the host name '" + name + "'; name one by its id.");
        }
        return found.get(0);
    }
}
