package io.slipway.overview.rows;

import java.util.Locale;
import java.util.Set;

/** The state of an app or pod in one word, worst first. */
public enum ServiceStatus {
    /** No instance serves, because they are unhealthy or unreachable. */
    UNAVAILABLE,
    /** Its tasks have ended by themselves, and it has not recovered yet. */
    FAILING,
    /** Instances wait for an agent. */
    WAITING,
    /** Some instances are unhealthy or unreachable. */
    DEGRADED,
    /** A release is under way. */
    RELEASING,
    /** A deployment is under way. */
    DEPLOYING,
    /** Instances are launched, and not ready yet. */
    STARTING,
    RUNNING,
    /** All its instances have ended, as it allows. */
    ENDED,
    /** It has no instances. */
    STOPPED;

    private final String text = name().toLowerCase(Locale.ROOT);

    /** As the API writes it. */
    public String text() {
        return text;
    }

    /** Larger for worse states. */
    int severity() {
        return STOPPED.compareTo(this);
    }

    /** The states in which somebody should look at a service. */
    public static Set<String> problems() {
        return Set.of(UNAVAILABLE.text, FAILING.text, WAITING.text, DEGRADED.text);
    }
}
