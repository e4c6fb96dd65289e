package io.slipway.universe.framework;

import io.slipway.marathonapi.Constraint;
import io.slipway.marathonapi.PathId;
import io.slipway.mesosapi.Offer;
import io.slipway.placement.AcceptedRoles;
import io.slipway.placement.Node;
import io.slipway.placement.OfferCapacity;
import io.slipway.placement.PendingInstance;
import io.slipway.placement.PlacementInput;
import io.slipway.placement.Plan;
import io.slipway.placement.Requirements;
import io.slipway.placement.Strategy;
import io.slipway.resources.Resources;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Assigns tasks to offers: by priority and then in their order, each to the offer with the most free CPUs. */
final class Placement {
    private Placement() {}

    /** By offer: the assigned tasks. Unused offers are missing. */
    static Map<Offer, List<Framework.Launch>> place(List<PendingTask> tasks, List<Offer> offers) {
        List<PendingTask> left = new ArrayList<>(tasks);
        left.sort(Comparator.comparingInt(task -> task.sharing().order()));
        Map<Offer, List<Framework.Launch>> placed = new LinkedHashMap<>();
        for (Offer offer : offers) {
            if (offer.promisedTo() != null) { // others were preempted for that workload, so nothing else may use it
                placed.putAll(spread(
                        left.stream()
                                .filter(task -> task.workload().equals(offer.promisedTo()))
                                .toList(),
                        List.of(offer)));
                placed.getOrDefault(offer, List.of()).forEach(launch -> left.remove(launch.task()));
            }
        }
        placed.putAll(spread(
                left,
                offers.stream().filter(offer -> offer.promisedTo() == null).toList()));
        return placed;
    }

    private static Map<Offer, List<Framework.Launch>> spread(List<PendingTask> tasks, List<Offer> offers) {
        if (offers.isEmpty()) {
            return Map.of();
        }
        List<OfferCapacity> capacities = offers.stream()
                .map(offer -> new OfferCapacity(
                        new Node(offer.agentId(), offer.hostname(), offer.attributes()),
                        offer.role(),
                        offer.resources()))
                .toList();
        PlacementInput input = new PlacementInput(capacities, Map.of(), Map.of(), Strategy.SPREAD, 0);
        String role = offers.get(0).role();
        List<PendingInstance> pending =
                tasks.stream().map(task -> pending(task, role)).toList();
        Map<Offer, List<Framework.Launch>> placed = new LinkedHashMap<>();
        for (Plan.Assignment one :
                io.slipway.placement.Placement.plan(input, pending).assignments()) {
            placed.computeIfAbsent(offers.get(one.offer()), offer -> new ArrayList<>())
                    .add(new Framework.Launch(
                            tasks.get(one.instance()), one.fit().resources()));
        }
        return placed;
    }

    private static PendingInstance pending(PendingTask task, String role) {

        return new PendingInstance(
                new Requirements(
                        PathId.absolute("/" + task.key()),
                        1,
                        task.size().resources(),
                        List.of(),
                        new AcceptedRoles(
                                role,
                                Set.of(role, Resources.UNRESERVED),
                                task.sharing().revocable()),
                        constraints(task.attributes()),
                        task.jdk(),
                        null,
                        List.of()),
                0,
                null);
    }

    /** An attribute matches if it is the value, or a set that contains it. */
    private static List<Constraint> constraints(Map<String, String> attributes) {
        return attributes.entrySet().stream()
                .map(wanted -> new Constraint(wanted.getKey(), Constraint.Operator.LIKE, pattern(wanted.getValue())))
                .toList();
    }

    static String pattern(String wanted) {
        String value = Pattern.quote(wanted);
        return wanted.isEmpty() ? ".*" : value + "|\\{(.*, ?)?" + value + "(,.*)?}";
    }
}
