package io.slipway.scheduler.everynode;

import io.slipway.marathonapi.RunSpec;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Fleet;
import io.slipway.placement.Node;
import io.slipway.placement.Requirements;
import io.slipway.placement.Room;
import io.slipway.placement.Strategy;
import io.slipway.resources.Resources;
import io.slipway.scheduler.deployment.ReplaceRules;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.InstanceId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares the instances of an app on every node with the agents. Pure; used once.
 *
 * <p>An update stops the old instance first, unless it hands over to the new one, and only where the new one fits.
 * Nodes without room and agents that take no tasks are passed over, unless the version runs nowhere.
 */
final class NodePlanner {
    /** For this long, the resources of a task that has ended may still look used. */
    private static final Duration SETTLING = Duration.ofSeconds(3);

    /** For this long, an instance with a priority is expected to get room by preemption. */
    private static final Duration PREEMPTING = Duration.ofSeconds(30);

    private final RunSpec app;
    private final Requirements wanted;
    private final Fleet fleet;
    private final Room room;
    private final Predicate<Instance> serves;
    private final Predicate<Instance> mayUpdate;
    private final boolean handsOver;

    private final Map<Instance, String> stop = new LinkedHashMap<>();
    private final Map<InstanceId, String> obstacles = new HashMap<>();
    private final List<Instance> waiting = new ArrayList<>();
    private final List<Instance> replaceable = new ArrayList<>();

    /** Their new version only fits if other tasks are preempted. */
    private final List<Instance> cramped = new ArrayList<>();

    /** Of earlier versions: on nodes that no longer match, or beside another instance. */
    private final List<Instance> surplus = new ArrayList<>();

    /** Why each node without an instance and without room is full. */
    private final List<String> full = new ArrayList<>();

    private int nodes;
    private int vacant;
    private int serving;
    private int changing;

    /**
     * @param serves whether an instance serves, by the checks of its own version
     * @param mayUpdate whether an instance of an earlier version is to be replaced
     * @param handsOver whether a new instance starts beside the old one
     */
    NodePlanner(
            RunSpec app,
            Requirements wanted,
            Fleet fleet,
            Predicate<Instance> serves,
            Predicate<Instance> mayUpdate,
            boolean handsOver) {
        this.app = app;
        this.wanted = wanted;
        this.fleet = fleet;
        this.room = new Room(fleet, Strategy.SPREAD);
        this.serves = serves;
        this.mayUpdate = mayUpdate;
        this.handsOver = handsOver;
    }

    /**
     * @param askedAt the fleet is not older than this
     * @param preemptable where the master finds victims for the new version; null if it has not said so yet
     */
    NodePlan plan(List<Instance> instances, Instant askedAt, @Nullable Set<AgentId> preemptable) {
        survey(instances);
        waiting.sort(Comparator.comparing(Instance::since));
        Instant settled = askedAt.minus(app.scheduling().preempts() ? PREEMPTING : SETTLING);
        int passedOver = 0;
        int lost = 0;
        for (int i = 0; i < Math.min(waiting.size(), full.size()); i++) {
            Instance instance = waiting.get(i);
            if (instance.since().isBefore(askedAt)) {
                obstacles.put(instance.id(), full.get(i));
            }
            passedOver += instance.since().isBefore(settled) ? 1 : 0;
            lost += instance.incarnation() > 1 && !instance.since().isBefore(app.version()) ? 1 : 0;
        }
        int down = changing + vacant - passedOver;
        Map<AgentId, Resources> next = new HashMap<>();
        if (down == 0 && lost == 0 && replaceable.isEmpty()) {
            cramped.forEach(one -> next.put(one.placed().agentId(), one.placed().resources()));
            // One node at a time, because each uses up what the victims can spare.
            cramped.stream()
                    .filter(one -> preemptable != null
                            && preemptable.contains(one.placed().agentId()))
                    .findFirst()
                    .ifPresent(replaceable::add);
        }
        boolean runsNowhere = serving == 0 && nodes > 0;
        if (down == 0 && (!runsNowhere || !replaceable.isEmpty())) {
            surplus.forEach(instance -> stop.put(instance, "the app runs once on each node that it matches"));
        }
        int atOnce = Math.max(1, nodes - ReplaceRules.minServing(app.withInstances(nodes)));
        // An update must not cost one node after the other, as it would if others took the room that it frees.
        List<Instance> due = surplus.isEmpty() && lost <= atOnce ? restarts(atOnce - down) : List.of();
        List<Instance> restart = due.stream().filter(one -> !overlaps(one)).toList();
        int starting = vacant + due.size() - restart.size();
        waiting.stream().skip(starting).forEach(instance -> stop.put(instance, "every node has its instance"));
        int outdated = replaceable.size() + surplus.size() + (preemptable == null ? next.size() : 0);
        int pending = Math.max(down + outdated, runsNowhere || !fleet.complete() ? 1 : 0);
        return new NodePlan(Math.max(0, starting - waiting.size()), stop, restart, pending, obstacles, next);
    }

    private boolean overlaps(Instance old) {
        return handsOver && serves.test(old);
    }

    /** Those that do not serve have nothing to lose. */
    private List<Instance> restarts(int allowed) {
        List<Instance> broken = replaceable.stream().filter(serves.negate()).toList();
        return Stream.concat(
                        broken.stream(),
                        replaceable.stream().filter(serves).limit(Math.max(0, allowed - broken.size())))
                .toList();
    }

    private void survey(List<Instance> instances) {
        Map<AgentId, List<Instance>> byAgent = new LinkedHashMap<>();
        for (Instance instance : instances) {
            if (instance.isWaiting()) {
                waiting.add(instance);
            } else if (instance.run() != null) {
                byAgent.computeIfAbsent(instance.placed().agentId(), any -> new ArrayList<>())
                        .add(instance);
            }
            if (instance.isMoving()) {
                stop.put(instance, "its agent is being drained");
            }
        }
        for (Fleet.Member agent : fleet.agents()) {
            List<Instance> here = Objects.requireNonNullElse(byAgent.remove(agent.id()), List.of());
            if (!wanted.matches(agent, fleet.pools())) {
                here.forEach(this::misplaced);
            } else if (agent.open()) {
                survey(agent, here);
            } else {
                here.forEach(instance -> passOver(instance, "its agent takes no new tasks"));
            }
        }
        byAgent.values().forEach(away -> away.forEach(instance -> passOver(instance, "its agent is not connected")));
    }

    private void survey(Fleet.Member agent, List<Instance> here) {
        nodes++;
        if (here.isEmpty()) {
            vacant++;
            room.obstacle(wanted, Node.of(agent), List.of()).ifPresent(full::add);
            return;
        }
        if (here.stream().anyMatch(instance -> instance.isToBeKilled() || instance.isMoving())) {
            changing++;
            return;
        }
        Optional<Instance> successor = here.stream().filter(this::isCurrent).findFirst();
        if (here.size() > 1 && successor.isPresent() && handsOver) {
            changing++;
            here.stream()
                    .filter(old -> !old.equals(successor.get()) && serves.test(successor.get()))
                    .forEach(old -> stop.put(old, "a newer version replaces it"));
            return;
        }
        Instance own = here.stream().filter(serves).findFirst().orElse(here.get(0));
        here.stream().filter(other -> !other.id().equals(own.id())).forEach(this::misplaced);
        if (!isCurrent(own)) {
            outdated(own, agent, here);
        } else if (serves.test(own)) {
            serving++;
        } else {
            changing++;
        }
    }

    private void outdated(Instance own, Fleet.Member agent, List<Instance> here) {
        if (!mayUpdate.test(own)) {
            return;
        }
        Node node = Node.of(agent);
        List<Room.Seat> leaving = here.stream()
                .filter(instance -> !instance.equals(own) || !overlaps(own))
                .map(instance -> instance.placed().seat())
                .toList();
        Optional<String> obstacle = room.obstacle(wanted, node, leaving);
        if (obstacle.isEmpty()) {
            replaceable.add(own);
            return;
        }
        passOver(own, obstacle.get());
        Room.Seat everything = new Room.Seat(
                node,
                "",
                agent.total()
                        .without(room.free(agent.id()))
                        .without(own.placed().resources()));
        if (app.scheduling().preempts()
                && room.obstacle(wanted, node, List.of(own.placed().seat(), everything))
                        .isEmpty()) {
            cramped.add(own);
        }
    }

    private void misplaced(Instance instance) {
        if (!instance.goal().stays()) {
            changing++;
        } else if (isCurrent(instance)) {
            stop.put(instance, "the app runs once on each node that it matches");
        } else if (mayUpdate.test(instance)) {
            surplus.add(instance);
        }
    }

    private void passOver(Instance instance, String why) {
        if (instance.goal().stays() && !instance.isMoving() && !isCurrent(instance) && mayUpdate.test(instance)) {
            obstacles.put(
                    instance.id(),
                    "the instance on " + instance.placed().hostname() + " keeps its earlier version: " + why);
        }
    }

    private boolean isCurrent(Instance instance) {
        return instance.configVersion().equals(app.versionInfo().lastConfigChangeAt());
    }
}
