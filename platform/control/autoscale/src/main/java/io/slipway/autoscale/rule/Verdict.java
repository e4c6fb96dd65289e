package io.slipway.autoscale.rule;

import java.util.Locale;

/**
 * A decision about an app.
 *
 * @param instances how many it should have from now on
 * @param wanted how many the metrics ask for
 * @param rule what has decided
 * @param reason for users, with the values of the metrics
 * @param history for the next decision; without the change, which may still be refused
 */
public record Verdict(int instances, int wanted, Rule rule, String reason, History history) {
    /** What decides, or keeps an app from the number that its metrics ask for. */
    public enum Rule {
        /** Nothing is in their way. */
        METRICS,
        /** A user has stopped the app. */
        PAUSED,
        /** The minimum. */
        MIN,
        /** The maximum. */
        MAX,
        /** The minimum of a period. */
        SCHEDULE,
        /** A metric has no value. */
        NO_DATA,
        /** The metrics have not asked for the change for long enough. */
        WINDOW,
        /** The limit of changes in a period. */
        SPEED,
        /** The last change is too recent. */
        COOLDOWN,
        /** A deployment changes the app. */
        DEPLOYMENT,
        /** Its tasks fail. */
        CRASH_LOOP,
        /** Instances wait for an agent already. */
        NO_ROOM,
        /** The scheduler has refused the change, or does not answer. */
        ERROR;

        /** As in events and the API. */
        public String text() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }
}
