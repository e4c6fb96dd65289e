package io.slipway.placement;

import io.slipway.marathonapi.Constraint;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Demand;
import io.slipway.mesosapi.Fleet;
import io.slipway.resources.Resources;
import io.slipway.resources.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Puts waiting instances into the master's terms, so that it only preempts where their placement will succeed. Pure.
 */
public final class Demands {
    private final Requirements wanted;
    private final int priority;
    private final Map<String, ValueCounts> others;

    /** @param placed the nodes of the instances that count for the constraints */
    public Demands(Requirements wanted, int priority, List<Node> placed) {
        this.wanted = wanted;
        this.priority = priority;
        this.others = ValueCounts.of(wanted.constraints(), placed);
    }

    /**
     * Empty if no agent would do even without its tasks, if the agents are not known yet, or if the instance's claim
     * has all that it needs.
     *
     * @param data null for instances without data
     * @param fleet only asked if not every agent will do
     */
    public Optional<Demand> of(int count, @Nullable DataLocation data, Supplier<Optional<Fleet>> fleet) {
        if (!wanted.constraints().isEmpty()
                || wanted.image() != null
                || wanted.jdkLabel() != null
                || wanted.keepsData()) {
            return fleet.get().flatMap(known -> onSuitable(count, data, known));
        }
        long any = wanted.ports().stream()
                .filter(port -> Objects.equals(port.hostPort(), 0))
                .count();
        return Optional.of(
                demand(count, wanted.scalars().plus(Resources.ports(fixedPorts(null))), any, null, List.of()));
    }

    private Demand demand(
            int count, Resources resources, long anyPorts, @Nullable Set<AgentId> agents, List<Demand.Limit> limits) {
        return new Demand(
                wanted.app().toString(),
                wanted.roles().role(),
                priority,
                count,
                resources,
                (int) anyPorts,
                wanted.roles().resources(),
                agents,
                limits);
    }

    private Value.Ranges fixedPorts(@Nullable DataLocation data) {
        return Stream.concat(
                        wanted.ports().stream().flatMap(port -> Stream.ofNullable(port.hostPort())),
                        data == null ? Stream.<Integer>empty() : data.ports().stream())
                .filter(port -> port > 0)
                .map(port -> Value.Ranges.of(port, port))
                .reduce(Value.Ranges.EMPTY, Value.Ranges::plus);
    }

    private Optional<Demand> onSuitable(int count, @Nullable DataLocation data, Fleet fleet) {
        List<Node> nodes = new ArrayList<>();
        Resources taken = Resources.EMPTY;
        for (Fleet.Member agent : fleet.agents()) {
            Match.Fit fit = agent.open() && (data == null || data.agentId().equals(agent.id()))
                    ? fitWhenEmpty(agent, data, fleet)
                    : null;
            if (fit != null) {
                nodes.add(Node.of(agent));
                taken = fit.resources();
            }
        }
        Resources needed = taken.filter(one -> !AcceptedRoles.isSpecial(one)).flatten();
        if (needed.isEmpty()) {
            return Optional.empty();
        }
        Value.Ranges any = needed.ranges(Resources.PORTS).minus(fixedPorts(data));
        List<Demand.Limit> limits = new ArrayList<>();
        if (count > 1) {
            wanted.constraints().stream()
                    .filter(one -> !Constraints.looksAtNodeAlone(one))
                    .forEach(one -> limits.addAll(limits(one, nodes)));
            if (!taken.filter(AcceptedRoles::isSpecial).isEmpty()) { // the master does not count further disks
                nodes.forEach(node -> limits.add(new Demand.Limit(Set.of(node.agentId()), 1)));
            }
        }
        return Optional.of(demand(count, needed.minus(Resources.ports(any)), any.size(), ids(nodes), limits));
    }

    /** Preemption frees no claims, volumes or further disks, so of these only what is left counts. */
    private Match.@Nullable Fit fitWhenEmpty(Fleet.Member agent, @Nullable DataLocation data, Fleet fleet) {
        Resources all = agent.total()
                .filter(one -> !AcceptedRoles.isSpecial(one))
                .plus(fleet.room()
                        .agents()
                        .getOrDefault(agent.id(), Resources.EMPTY)
                        .filter(AcceptedRoles::isSpecial));
        for (String role : wanted.roles().offers()) {
            Matcher matcher = new Matcher(
                    wanted,
                    data,
                    OfferCapacity.visible(Node.of(agent), role, all).within(fleet.pools()),
                    others,
                    port -> false,
                    new FreePorts(0, Set.of()));
            if (matcher.match() instanceof Match.Fit fit) {
                return fit;
            }
        }
        return null;
    }

    /** Limits under which the instances satisfy a constraint in whatever order they are launched. */
    private List<Demand.Limit> limits(Constraint constraint, List<Node> nodes) {
        ValueCounts counts = Objects.requireNonNull(others.get(constraint.field()));
        Map<String, List<Node>> byValue = nodes.stream()
                .collect(Collectors.groupingBy(
                        node -> Constraints.value(constraint.field(), node).orElse("")));
        int number = Constraints.number(constraint);
        long values = counts.values()
                + byValue.keySet().stream()
                        .filter(value -> counts.count(value) == 0)
                        .count();
        int each = switch (constraint.operator()) {
            case UNIQUE -> 1;
            case MAX_PER -> number;
            case GROUP_BY -> values <= number ? wanted.instances() / number : 0;
            case CLUSTER, LIKE, UNLIKE, IS -> byValue.size() == 1 ? Integer.MAX_VALUE : 0;
        };
        if (byValue.keySet().stream().anyMatch(value -> counts.count(value) >= each)) {
            return List.of(new Demand.Limit(ids(nodes), 1)); // each launch decides where the next may go
        }
        return byValue.entrySet().stream()
                .map(some -> new Demand.Limit(ids(some.getValue()), each - counts.count(some.getKey())))
                .toList();
    }

    private static Set<AgentId> ids(List<Node> nodes) {
        return nodes.stream().map(Node::agentId).collect(Collectors.toSet());
    }
}
