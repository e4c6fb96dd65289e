package io.slipway.scheduler.deployment;

import io.slipway.marathonapi.KillSelection;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.ServiceLabels;
import io.slipway.placement.ConstraintCounts;
import io.slipway.placement.Constraints;
import io.slipway.placement.Node;
import io.slipway.scheduler.health.Serving;
import io.slipway.scheduler.instance.Condition;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.InstanceId;
import io.slipway.scheduler.instance.Run;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Which instances are killed first when there are too many, in this order: those chosen by the caller; those not
 * running, the least advanced first; those that fail their health check; those not serving yet; those of an older
 * version; those that violate a constraint or are in the most crowded group; then by age, as the app's
 * {@code killSelection} says, or for apps with persistent volumes by index, the highest first.
 *
 * <p>Of a stateful service with plans, always those with the highest index go after the chosen ones: its nodes have
 * roles by their numbers, and one that is down is to be repaired.
 */
public final class KillOrder {
    private KillOrder() {}

    /**
     * Returns the first {@code count} of {@code candidates} to kill.
     *
     * @param serving the instances that serve
     */
    public static List<Instance> choose(
            RunSpec app, List<Instance> candidates, Set<InstanceId> sentenced, Set<InstanceId> serving, int count) {
        if (count <= 0) {
            return List.of();
        }
        if (ServiceLabels.isUpdatedByPlan(app)) {
            return byIndex(candidates, sentenced, count);
        }
        Comparator<Instance> use = byUse(app, candidates, sentenced, serving);
        List<Instance> order = new ArrayList<>(candidates);
        order.sort(use.thenComparing(byAge(app)).thenComparing(Instance::id));
        if ((app.constraints().isEmpty() && app.preferences().isEmpty()) || count >= order.size()) {
            return List.copyOf(order.subList(0, Math.min(count, order.size())));
        }
        // For a preference, instances with volumes do not leave their order by index.
        ConstraintCounts counts = new ConstraintCounts(
                app.constraints(), app.isResident() ? List.of() : app.preferences(), nodes(candidates));
        List<Instance> chosen = new ArrayList<>();
        for (int begin = 0; chosen.size() < count; ) {
            int end = begin + 1;
            while (end < order.size() && use.compare(order.get(begin), order.get(end)) == 0) {
                end++;
            }
            choose(order.subList(begin, end), counts, count, chosen);
            begin = end;
        }
        return List.copyOf(chosen);
    }

    /** Returns the first {@code count}: the chosen ones, then those with the highest index, whatever their health. */
    public static List<Instance> byIndex(List<Instance> candidates, Set<InstanceId> sentenced, int count) {
        return candidates.stream()
                .sorted(Comparator.comparing((Instance instance) -> !sentenced.contains(instance.id()))
                        .thenComparing(Comparator.comparingLong(Instance::index).reversed()))
                .limit(Math.max(0, count))
                .toList();
    }

    /**
     * Instances that are otherwise equal and belong to the same groups of the constraints.
     *
     * @param members in their order
     */
    private record Group(Deque<Instance> members, int first, long others) {
        static final Comparator<Group> ORDER =
                Comparator.comparingLong(Group::others).reversed().thenComparingLong(Group::first);
    }

    /** Chooses among otherwise equal instances, from the most crowded group first. */
    private static void choose(List<Instance> equals, ConstraintCounts counts, int count, List<Instance> chosen) {
        Map<InstanceId, Integer> order = new HashMap<>();
        Map<List<String>, Deque<Instance>> byGroups = new LinkedHashMap<>();
        for (Instance instance : equals) {
            order.put(instance.id(), order.size());
            Run run = instance.run();
            byGroups.computeIfAbsent(run == null ? List.of() : counts.groups(node(run)), _ -> new ArrayDeque<>())
                    .add(instance);
        }
        PriorityQueue<Group> groups = new PriorityQueue<>(Group.ORDER);
        byGroups.values().forEach(members -> groups.add(group(members, order, counts)));
        while (chosen.size() < count && !groups.isEmpty()) {
            Group most = groups.remove();
            Group now = group(most.members, order, counts);
            if (now.others < most.others) { // another instance of a common group was chosen
                groups.add(now);
                continue;
            }
            Instance gone = most.members.remove();
            chosen.add(gone);
            Run run = gone.run();
            if (run != null) {
                counts.remove(node(run));
            }
            if (!most.members.isEmpty()) {
                groups.add(group(most.members, order, counts));
            }
        }
    }

    private static Group group(Deque<Instance> members, Map<InstanceId, Integer> order, ConstraintCounts counts) {
        Instance first = members.element();
        Run run = first.run();
        return new Group(
                members, Objects.requireNonNull(order.get(first.id())), run == null ? 0 : counts.badness(node(run)));
    }

    /** The nodes of {@code instances}. */
    public static List<Node> nodes(List<Instance> instances) {
        List<Node> nodes = new ArrayList<>();
        for (Instance instance : instances) {
            Run run = instance.run();
            if (run != null) {
                nodes.add(node(run));
            }
        }
        return nodes;
    }

    private static Comparator<Instance> byUse(
            RunSpec app, List<Instance> candidates, Set<InstanceId> sentenced, Set<InstanceId> serving) {
        Set<InstanceId> misplaced = app.constraints().isEmpty()
                ? Set.of()
                : candidates.stream()
                        .filter(instance -> breaksAlone(app, instance))
                        .map(Instance::id)
                        .collect(Collectors.toSet());
        return Comparator.comparing((Instance instance) -> !sentenced.contains(instance.id()))
                .thenComparingInt(instance -> progress(instance.condition()))
                .thenComparing(instance -> !Serving.isUnhealthy(instance))
                .thenComparing(instance -> serving.contains(instance.id()))
                .thenComparing(instance ->
                        instance.configVersion().equals(app.versionInfo().lastConfigChangeAt()))
                .thenComparing(instance -> !misplaced.contains(instance.id()));
    }

    /** With persistent volumes, the highest index goes first: a gap would later bring an instance back to old data. */
    private static Comparator<Instance> byAge(RunSpec app) {
        Comparator<Instance> lastFirst =
                Comparator.comparingLong(Instance::index).reversed();
        Comparator<Instance> oldestFirst = Comparator.comparing(KillOrder::age).thenComparingLong(Instance::index);
        return app.isResident()
                ? lastFirst
                : app.killSelection() == KillSelection.OLDEST_FIRST ? oldestFirst : oldestFirst.reversed();
    }

    private static int progress(Condition condition) {
        return switch (condition) {
            case SCHEDULED -> 0;
            case UNREACHABLE, UNREACHABLE_INACTIVE -> 1;
            case KILLING -> 2;
            case PROVISIONED, STAGING -> 3;
            case STARTING -> 4;
            default -> 5;
        };
    }

    private static boolean breaksAlone(RunSpec app, Instance instance) {
        Run run = instance.run();
        return run != null && Constraints.breaksAlone(app.constraints(), node(run));
    }

    private static Node node(Run run) {
        return new Node(run.agentId(), run.hostname(), run.attributes());
    }

    private static Instant age(Instance instance) {
        Run run = instance.run();
        Instant started = run == null ? null : run.startedAt();
        return started == null ? instance.createdAt() : started;
    }
}
