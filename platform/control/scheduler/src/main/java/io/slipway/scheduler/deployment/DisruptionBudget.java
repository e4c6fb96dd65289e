package io.slipway.scheduler.deployment;

import io.slipway.marathonapi.RunSpec;
import java.util.OptionalInt;

/**
 * How many instances of an app may be down for drains, rebalancing and preemption together. Updates follow
 * {@link ReplaceRules} instead.
 *
 * @param protectedPercent the most that the policy of its path lets an app protect
 */
public record DisruptionBudget(int protectedPercent) {
    /** How many instances must keep serving. */
    public int minServing(RunSpec app) {
        OptionalInt percent = app.scheduling().disruptionPercent();
        int own = percent.isPresent() ? share(app, 100 - percent.getAsInt()) : ReplaceRules.minServing(app);
        return Math.min(own, share(app, protectedPercent));
    }

    /**
     * How many instances may stop now for a move that a person has asked for. An app without a budget of its own can
     * spare one, so that a full quota does not block the maintenance of a node. That is its last one only if two
     * must never run at once.
     */
    public int spareOnRequest(RunSpec app, int serving) {
        boolean one = app.scheduling().disruptionPercent().isEmpty() && (serving > 1 || !ReplaceRules.allowsExtra(app));
        return Math.max(serving - minServing(app), one ? 1 : 0);
    }

    private static int share(RunSpec app, int percent) {
        return (int) ((long) app.instances() * percent / 100);
    }
}
