package io.slipway.overview.capacity;

import io.slipway.client.Capacity.Fit;
import io.slipway.jobs.definition.Job;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.mesosapi.AgentId;
import io.slipway.placement.Constraints;
import io.slipway.placement.DataLocation;
import io.slipway.placement.Node;
import io.slipway.placement.Requirements;
import io.slipway.placement.Room;
import io.slipway.resources.Resources;
import io.slipway.resources.Revocable;
import io.slipway.scheduler.deployment.KillOrder;
import io.slipway.scheduler.deployment.ReplaceRules;
import io.slipway.scheduler.health.Serving;
import io.slipway.scheduler.instance.Claims;
import io.slipway.scheduler.instance.Condition;
import io.slipway.scheduler.instance.ImageVolumes;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.VolumeLocation;
import io.slipway.scheduler.launch.UniqueHosts;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Plays deployments through on a model of the cluster. Each leaves less for the next. Not thread-safe. */
final class Forecast {
    /** An update that has got so far frees as much as it needs, so the rest is done in one step. */
    private static final int STEPS_MAX = 200;

    private final ClusterState state;
    private final Room room;
    private final boolean staged;

    /** @param staged whether old instances stay until all new ones run */
    Forecast(ClusterState state, boolean staged) {
        this.staged = staged;
        this.state = state;
        this.room = new Room(state.fleet(), state.scheduler().strategy());
    }

    /** One more run of a job. */
    Fit run(Job job) {
        RunSpec app = Workload.asApp(job, state.scheduler().root());
        Trial trial = trial(app, Requirements.of(app, Set.of(Resources.UNRESERVED)), List.of());
        trial.start(1);
        return trial.result(job.id(), 1, List.of());
    }

    /** What shrinks comes first, because deployments run at the same time and the others would wait for it. */
    List<Fit> deploy(List<PathId> ids) {
        return ids.stream()
                .map(id -> state.scheduler().root().runSpec(id).orElseThrow())
                .sorted(Comparator.comparing(app -> !shrinks(app)))
                .toList()
                .stream()
                .map(this::deploy)
                .toList();
    }

    private boolean shrinks(RunSpec app) {
        List<Instance> present = present(app);
        int instances = app.isOnEveryNode() ? present.size() : app.instances();
        Resources each = app.scheduling().revocable() ? Revocable.of(app.resources()) : app.resources();
        return Stream.of(Resources.CPUS, Resources.MEM, Revocable.CPUS, Revocable.MEM)
                .anyMatch(name -> instances * each.milli(name)
                        < present.stream()
                                .mapToLong(instance ->
                                        instance.placed().resources().milli(name))
                                .sum());
    }

    private List<Instance> present(RunSpec app) {
        return state.scheduler().instances().getOrDefault(app.id(), List.of()).stream()
                .filter(instance -> instance.counts() && instance.run() != null)
                .toList();
    }

    private Fit deploy(RunSpec app) {
        Requirements wanted = Requirements.of(app, state.scheduler().defaultRoles());
        List<Instance> present = present(app);
        List<Instance> current =
                present.stream().filter(instance -> isCurrent(app, instance)).toList();
        List<Instance> old =
                present.stream().filter(instance -> !isCurrent(app, instance)).toList();
        List<VolumeLocation> volumes = state.scheduler().volumes().getOrDefault(app.id(), List.of());
        if (app.isResident()
                || !(app.isOnEveryNode() || ImageVolumes.of(app, volumes).isEmpty())) {
            return inPlace(app, wanted, current, old);
        }
        Trial trial = trial(app, wanted, KillOrder.nodes(current));
        if (app.isOnEveryNode()) {
            old.forEach(instance -> trial.stop(instance.placed().seat()));
            return everywhere(app, wanted, trial, current);
        }
        KillOrder.choose(app, current, Set.of(), Set.of(), current.size() - app.instances())
                .forEach(instance -> trial.stop(instance.placed().seat()));
        return rolling(app, trial, Math.min(current.size(), app.instances()), staged ? List.of() : old);
    }

    private Trial trial(RunSpec app, Requirements wanted, List<Node> siblings) {
        return new Trial(
                room,
                state,
                state.scheduler().access(app).restrict(wanted),
                app.scheduling().priority(),
                siblings);
    }

    private Fit everywhere(RunSpec app, Requirements wanted, Trial trial, List<Instance> current) {
        Set<AgentId> served =
                current.stream().map(instance -> instance.placed().agentId()).collect(Collectors.toSet());
        List<Node> vacant = state.fleet().agents().stream()
                .filter(agent ->
                        agent.open() && wanted.matches(agent, state.fleet().pools()) && !served.contains(agent.id()))
                .map(Node::of)
                .toList();
        trial.start(vacant.size(), null, vacant);
        return trial.result(
                app.id().toString(),
                vacant.size(),
                vacant.isEmpty() && current.isEmpty()
                        ? List.of("no node matches its constraints and roles")
                        : List.of());
    }

    /** Follows the scheduler's {@link ReplaceRules}, with new instances that serve at once. */
    private static Fit rolling(RunSpec app, Trial trial, int current, List<Instance> outdated) {
        int needed = app.instances() - current;
        Deque<Instance> old = new ArrayDeque<>(KillOrder.choose(app, outdated, Set.of(), Set.of(), outdated.size()));
        int waiting = 0;
        boolean stuck = false;
        for (int step = 0; step < STEPS_MAX && !old.isEmpty() && !stuck; step++) {
            int serving = (int) old.stream()
                    .filter(instance -> instance.condition() == Condition.RUNNING && !Serving.isUnhealthy(instance))
                    .count();
            ReplaceRules rules = ReplaceRules.of(
                    app, new ReplaceRules.Count(serving, old.size() - serving, current + trial.placed(), waiting, 0));
            for (int i = 0; i < rules.stop(); i++) {
                trial.stop(old.remove().placed().seat());
            }
            int started = trial.start(waiting + rules.start());
            waiting += rules.start() - started;
            stuck = started + rules.start() + rules.stop() == 0;
        }
        Fit blocked = trial.result(
                app.id().toString(),
                needed,
                List.of("the update has no room beside the old instances, although the new ones alone would fit;"
                        + " lower upgradeStrategy.minimumHealthCapacity, so that old ones stop first"));
        old.forEach(instance -> trial.stop(instance.placed().seat()));
        trial.start(needed - trial.placed());
        return stuck && trial.placed() == needed
                ? blocked
                : trial.result(app.id().toString(), needed, List.of());
    }

    /** Instances with data return to it, and have their claims there. */
    private Fit inPlace(RunSpec app, Requirements wanted, List<Instance> current, List<Instance> old) {
        List<VolumeLocation> volumes = state.scheduler().volumes().getOrDefault(app.id(), List.of());
        Trial trial =
                UniqueHosts.applies(app, volumes, () -> room.nodes().stream().map(Node::hostname))
                        ? trial(
                                app,
                                wanted.with(Constraints.OWN_HOST),
                                UniqueHosts.taken(app, volumes, KillOrder.nodes(current)))
                        : trial(app, wanted, KillOrder.nodes(current));
        int needed = Math.max(0, app.instances() - current.size());
        Set<Integer> running = current.stream().map(Instance::index).collect(Collectors.toSet());
        List<Integer> returning = volumes.stream()
                .map(VolumeLocation::index)
                .filter(index -> !running.contains(index)
                        && Claims.location(app, index, volumes).isPresent())
                .distinct()
                .sorted()
                .limit(needed)
                .toList();
        List<String> remarks = new ArrayList<>();
        for (int index : returning) {
            DataLocation data = Claims.location(app, index, volumes).orElseThrow();
            if (!isClaimed(data)) {
                old.stream()
                        .filter(instance -> instance.index() == index)
                        .forEach(instance -> trial.stop(instance.placed().seat()));
            }
            List<Node> home = room.nodes().stream()
                    .filter(node -> node.agentId().equals(data.agentId()))
                    .toList();
            if (trial.start(1, data, home) == 0) {
                remarks.add("instance " + index + " can only run on " + data.hostname() + ", which has its data");
            }
        }
        trial.start(needed - returning.size());
        return trial.result(app.id().toString(), needed, remarks);
    }

    /** Tasks of early versions have no claim, and a claim for another role ends with its task. */
    private boolean isClaimed(DataLocation data) {
        return room.free(data.agentId()).entries().stream()
                .anyMatch(one ->
                        one.traits().claim() != null && one.traits().claim().isNamed(data.claim()));
    }

    static boolean isCurrent(RunSpec app, Instance instance) {
        return instance.configVersion().equals(app.versionInfo().lastConfigChangeAt());
    }
}
