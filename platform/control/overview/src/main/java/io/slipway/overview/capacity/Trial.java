package io.slipway.overview.capacity;

import io.slipway.client.Capacity.Fit;
import io.slipway.master.Prospect;
import io.slipway.master.preemption.Cost;
import io.slipway.master.preemption.Victim;
import io.slipway.mesosapi.Demand;
import io.slipway.mesosapi.Fleet;
import io.slipway.placement.DataLocation;
import io.slipway.placement.Demands;
import io.slipway.placement.Node;
import io.slipway.placement.PendingInstance;
import io.slipway.placement.Requirements;
import io.slipway.placement.Room;
import io.slipway.resources.Resources;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.PriorityQueue;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Starts and stops the instances of one workload in a model of the cluster, and preempts for them. Not thread-safe.
 */
final class Trial {
    private final Room room;
    private final Fleet fleet;
    private final Prospect prospect;
    private final Requirements wanted;
    private final OptionalInt priority;
    private final List<Node> siblings;
    private final Map<String, Integer> hosts = new TreeMap<>();
    private final Map<String, Integer> preempted = new TreeMap<>();
    private List<String> reasons = List.of();
    private int placed;

    private record Option(Node node, List<Victim> victims, Cost cost) {}

    /** @param siblings the nodes of its instances that count for its constraints */
    Trial(Room room, ClusterState state, Requirements wanted, OptionalInt priority, List<Node> siblings) {
        this.room = room;
        this.prospect = state.preemption();
        this.fleet = state.fleet();
        this.wanted = wanted;
        this.priority = wanted.roles().borrows() ? OptionalInt.empty() : priority;
        this.siblings = new ArrayList<>(siblings);
    }

    /** Starts up to {@code count} instances anywhere. Returns how many. */
    int start(int count) {
        return start(count, null, room.nodes());
    }

    /** @param data where the instance has its volumes; null if it has none yet */
    int start(int count, @Nullable DataLocation data, List<Node> among) {
        PendingInstance instance = new PendingInstance(wanted, 0, data);
        int goal = placed + count;
        List<String> why = count == 0 ? List.of() : place(instance, count, among);
        // An instance can open further nodes, as with GROUP_BY.
        for (int before = -1; priority.isPresent() && placed > before && placed < goal; ) {
            before = placed;
            new Demands(wanted, priority.getAsInt(), siblings)
                    .of(1, data, () -> Optional.of(fleet))
                    .ifPresent(demand -> preempt(instance, demand, goal, among));
            why = place(instance, goal - placed, among);
        }
        reasons = placed < goal ? why : reasons;
        return count - (goal - placed);
    }

    void stop(Room.Seat seat) {
        room.release(seat);
        prospect.charge(seat.role(), seat.resources(), -1);
    }

    /** Takes a {@link #stop} back. */
    void resume(Room.Seat seat) {
        room.take(seat);
        prospect.charge(seat.role(), seat.resources(), 1);
    }

    private List<String> place(PendingInstance instance, int count, List<Node> among) {
        Room.Result result = room.place(instance, count, siblings, among);
        List<String> why = result.reasons();
        for (Room.Seat seat : result.seats()) {
            if (prospect.isKeptForOthers(seat.role(), seat.resources())) {
                room.release(seat);
                why = List.of("what is left is kept for the guarantees of other roles; see 'slipway quota list'");
            } else {
                prospect.charge(seat.role(), seat.resources(), 1);
                siblings.add(seat.node());
                hosts.merge(seat.node().hostname(), 1, Integer::sum);
                placed++;
            }
        }
        return why;
    }

    /**
     * The cheapest victims first. Each choice uses up spare tasks, so an option is worked out again when it is due.
     */
    private void preempt(PendingInstance instance, Demand demand, int goal, List<Node> among) {
        PriorityQueue<Option> options = new PriorityQueue<>(Comparator.comparing(Option::cost));
        among.forEach(node -> option(demand, node).ifPresent(options::add));
        while (placed < goal && !options.isEmpty()) {
            Node node = options.remove().node;
            if (option(demand, node).filter(now -> take(instance, now)).isPresent()) {
                option(demand, node).ifPresent(options::add);
            }
        }
    }

    private Optional<Option> option(Demand demand, Node node) {
        Resources free = room.free(node.agentId());
        return wanted.roles().offers().stream()
                .flatMap(role -> prospect.victims(demand, role, node.agentId(), free).stream())
                .map(victims -> new Option(node, victims, Cost.of(victims)))
                .findFirst();
    }

    /** Returns false, and spares the victims, if something else than resources keeps the instance from the node. */
    private boolean take(PendingInstance instance, Option option) {
        List<Room.Seat> seats = option.victims.stream()
                .map(victim ->
                        new Room.Seat(room.node(victim.agent()).orElse(option.node), victim.role(), victim.resources()))
                .toList();
        seats.forEach(this::stop);
        if (!place(instance, 1, List.of(option.node)).isEmpty()) {
            seats.forEach(this::resume);
            return false;
        }
        prospect.remove(option.victims);
        option.victims.forEach(victim -> preempted.merge(victim.workload(), 1, Integer::sum));
        return true;
    }

    int placed() {
        return placed;
    }

    /** @param remarks come before the reasons of placement */
    Fit result(String id, int instances, List<String> remarks) {
        List<String> all = Stream.concat(remarks.stream(), placed < instances ? reasons.stream() : Stream.empty())
                .toList();
        return Fits.of(
                id,
                instances,
                placed,
                new TreeMap<>(hosts),
                new TreeMap<>(preempted),
                wanted.roles().borrows(),
                all);
    }
}
