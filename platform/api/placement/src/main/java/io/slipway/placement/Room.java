package io.slipway.placement;

import io.slipway.marathonapi.QueueItem.RejectReason;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Fleet;
import io.slipway.mesosapi.Pools;
import io.slipway.resources.Resource;
import io.slipway.resources.Resources;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A model of the agents that take tasks, to try placements on without launching anything. Each instance that is placed
 * leaves less for the next, of its agent and of its quota. Not thread-safe.
 */
public final class Room {
    private static final int REASONS_MAX = 3;

    private final Map<AgentId, Node> nodes = new LinkedHashMap<>();
    private final Map<AgentId, Resources> free;
    private final Map<String, Map<String, Long>> quotas;
    private final Strategy strategy;
    private final Pools pools;

    /** What has been placed minus what has been released: by role, in thousandths by the name of the resource. */
    private final Map<String, Map<String, Long>> charged = new HashMap<>();

    /**
     * Resources on a node.
     *
     * @param role whose quota they count for
     */
    public record Seat(Node node, String role, Resources resources) {}

    /**
     * Where instances went.
     *
     * @param reasons why the next one does not fit, for the nodes that come closest; empty if all fit
     *
     */
    public record Result(List<Seat> seats, List<String> reasons) {}

    public Room(Fleet fleet, Strategy strategy) {
        fleet.agents().stream().filter(Fleet.Member::open).forEach(agent -> nodes.put(agent.id(), Node.of(agent)));
        this.free = new HashMap<>(fleet.room().agents());
        this.quotas = fleet.room().quotas();
        this.strategy = strategy;
        this.pools = fleet.pools();
    }

    /** Those that take tasks. */
    public List<Node> nodes() {
        return List.copyOf(nodes.values());
    }

    /** Empty if the agent takes no tasks. */
    public Optional<Node> node(AgentId agent) {
        return Optional.ofNullable(nodes.get(agent));
    }

    /** What no task uses of an agent, and its claims. */
    public Resources free(AgentId agent) {
        return free.getOrDefault(agent, Resources.EMPTY);
    }

    /** Nothing is placed on this agent any more. */
    public void close(AgentId agent) {
        nodes.remove(agent);
    }

    /** A task has ended. */
    public void release(Seat seat) {
        free.merge(seat.node.agentId(), seat.resources, Resources::plus);
        charge(seat, -1);
    }

    /** A task has started. */
    public void take(Seat seat) {
        free.put(seat.node.agentId(), free(seat.node.agentId()).without(seat.resources));
        charge(seat, 1);
    }

    private void charge(Seat seat, int sign) {
        Map<String, Long> amounts = charged.computeIfAbsent(seat.role, any -> new HashMap<>());
        unclaimed(seat).forEach(one -> amounts.merge(one.name(), sign * one.milli(), Long::sum));
    }

    /** A claim counts for its quota already. */
    private static Resources unclaimed(Seat seat) {
        return seat.resources.filter(one -> one.traits().claim() == null).flatten();
    }

    /**
     * Places up to {@code count} equal instances.
     *
     * @param siblings the nodes of the app's other instances that count for its constraints
     * @param among the nodes to choose from; those that take no tasks are left out
     */
    public Result place(PendingInstance instance, int count, List<Node> siblings, List<Node> among) {
        Requirements wanted = instance.requirements();
        List<Seat> seats = new ArrayList<>();
        List<List<Rejection>> refusals = new ArrayList<>();
        List<String> overQuota = new ArrayList<>();
        for (String role : wanted.roles().offers()) {
            List<OfferCapacity> offers = among.stream()
                    .filter(node -> nodes.containsKey(node.agentId()))
                    .map(node -> offer(node, role))
                    .toList();
            List<Node> placed = Stream.concat(siblings.stream(), seats.stream().map(Seat::node))
                    .toList();
            PlacementInput input = new PlacementInput(offers, Map.of(wanted.app(), placed), Map.of(), strategy, 0);
            Plan plan = Placement.plan(input, Collections.nCopies(count - seats.size(), instance));
            for (Plan.Assignment assignment : plan.assignments()) {
                Seat seat = new Seat(
                        offers.get(assignment.offer()).node(),
                        role,
                        assignment.fit().resources());
                Optional<String> over = overQuota(seat);
                if (over.isPresent()) {
                    overQuota.add(over.get());
                    break;
                }
                take(seat);
                seats.add(seat);
            }
            if (seats.size() == count) {
                return new Result(seats, List.of());
            }
            plan.failures()
                    .values()
                    .forEach(failure -> IntStream.range(0, offers.size())
                            .filter(offer -> failure.firstRule(offer) != null)
                            .forEach(offer -> refusals.add(failure.rejections(offer))));
        }
        return new Result(seats, overQuota.isEmpty() ? closest(refusals) : overQuota);
    }

    public Optional<String> obstacle(Requirements wanted, Node node, List<Seat> leaving) {
        return attempt(wanted, List.of(), List.of(node), leaving).reasons.stream()
                .findFirst();
    }

    /** As {@link #place} for one instance, once the tasks on {@code leaving} have ended. Changes nothing. */
    public Result attempt(Requirements wanted, List<Node> siblings, List<Node> among, List<Seat> leaving) {
        Map<AgentId, Resources> before = new HashMap<>();
        leaving.forEach(seat -> before.put(seat.node.agentId(), free(seat.node.agentId())));
        leaving.forEach(this::release);
        Result result = place(new PendingInstance(wanted, 0, null), 1, siblings, among);
        result.seats.forEach(this::release);
        leaving.forEach(seat -> charge(seat, 1));
        free.putAll(before);
        return result;
    }

    private OfferCapacity offer(Node node, String role) {
        return OfferCapacity.visible(node, role, free(node.agentId())).within(pools);
    }

    private Optional<String> overQuota(Seat seat) {
        // A role that the master has not met yet is restricted like the default role, by the guarantees of others.
        String role = Stream.of(seat.role, seat.role.split("/", 2)[0])
                .filter(quotas::containsKey)
                .findFirst()
                .orElse(Resources.UNRESERVED);
        for (Resource needed : unclaimed(seat)) {
            Long allowed = quotas.getOrDefault(role, Map.of()).get(needed.name());
            long used = charged.getOrDefault(seat.role, Map.of()).getOrDefault(needed.name(), 0L);
            if (allowed != null && needed.milli() > allowed - used) {
                return Optional.of(
                        Rejection.overQuota(role, needed.name(), Math.max(0, allowed - used), needed.milli()));
            }
        }
        return Optional.empty();
    }

    /** A master makes no offer of an agent that has nothing for the role, so that is only named for want of others. */
    private static List<String> closest(List<List<Rejection>> refusals) {
        List<List<Rejection>> offered = refusals.stream()
                .filter(all -> all.get(0).rule() != RejectReason.UnfulfilledRole)
                .toList();
        boolean telling = offered.stream().anyMatch(all -> !breaksConstraint(all));
        List<String> reasons = (telling ? offered : refusals)
                .stream()
                        .sorted(Comparator.comparing(Room::breaksConstraint)
                                .thenComparing(all -> all.get(0).isOfPool())
                                .thenComparingInt(List::size)
                                .thenComparingDouble(all -> all.stream()
                                        .mapToDouble(Rejection::missing)
                                        .sum()))
                        .map(all -> all.get(0).rule() == RejectReason.UnfulfilledRole ? all.subList(0, 1) : all)
                        .map(all -> all.stream().map(Rejection::sentence).collect(Collectors.joining("; ")))
                        .distinct()
                        .limit(REASONS_MAX)
                        .toList();
        return reasons.isEmpty() ? List.of("no agent for it takes tasks") : reasons;
    }

    private static boolean breaksConstraint(List<Rejection> all) {
        return all.stream().anyMatch(one -> one.rule() == RejectReason.UnfulfilledConstraint);
    }
}
