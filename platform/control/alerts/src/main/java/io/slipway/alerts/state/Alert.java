package io.slipway.alerts.state;

import io.slipway.runtime.health.Problem;
import java.time.Instant;

/**
 * News about a problem, for one receiver.
 *
 * @param number rises with each alert of the cluster
 * @param at when it was decided; for an end, the time of that
 */
public record Alert(long number, News news, Problem problem, Instant at) {
    /** What it says. */
    public enum News {
        /** The problem has begun, or has another severity or a further critical effect. */
        FIRING,
        /** It still lasts. */
        REMINDER,
        /** It has ended. */
        RESOLVED
    }

    public boolean isEnd() {
        return news == News.RESOLVED;
    }
}
