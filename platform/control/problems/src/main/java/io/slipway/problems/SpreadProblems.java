package io.slipway.problems;

import io.slipway.client.Capacity.AppSpread;
import io.slipway.runtime.health.Problem;
import java.time.Duration;

/** Finds apps and pods that depend on one node or zone although another has room. */
final class SpreadProblems {
    static final String SOURCE = "spread";
    static final String LOST = "spread-lost";

    /** A patch or automatic rebalancing usually repairs it sooner. */
    private static final Duration DELAY = Duration.ofSeconds(90);

    private SpreadProblems() {}

    static Finding find(AppSpread app) {
        String cause = "all its instances would be lost with " + app.onlyIn() + "; " + app.detail();
        return new Finding(
                Problem.warning(LOST, app.id(), cause, "slipway app rebalance " + app.id())
                        .withPath(app.id()),
                SOURCE,
                DELAY);
    }
}
