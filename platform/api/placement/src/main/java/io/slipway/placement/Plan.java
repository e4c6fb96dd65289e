package io.slipway.placement;

import io.slipway.marathonapi.PathId;
import java.util.List;
import java.util.Map;

/**
 * The placed instances, and why others have to wait.
 *
 * @param assignments in the order of the pending instances
 * @param failures the apps with an instance that fits into no offer, with the reasons
 */
public record Plan(List<Assignment> assignments, Map<PathId, PlacementFailure> failures) {
    /** Copies the collections. */
    public Plan {
        assignments = List.copyOf(assignments);
        failures = Map.copyOf(failures);
    }

    /**
     * A placed instance.
     *
     * @param instance its position among the pending instances
     * @param offer the position of the offer
     * @param fit the resources it uses of the offer
     */
    public record Assignment(int instance, int offer, Match.Fit fit) {}
}
