package io.slipway.marathonapi;

import io.slipway.marathonapi.catalogue.Labels;
import java.time.Duration;
import java.util.Optional;

/** The labels that set what stops and releases wait for; not part of Marathon's API. */
public final class DrainLabels {
    /** The least time between the decision and SIGTERM. */
    public static final String DELAY = "SLIPWAY_DRAIN_DELAY";

    /** How long open requests may take. */
    public static final String TIMEOUT = "SLIPWAY_DRAIN_TIMEOUT";

    /** How long a request may be without a response until it counts as failed in a release. */
    public static final String RESPONSE = "SLIPWAY_RESPONSE_TIME";

    private DrainLabels() {}

    /** The value of {@link #RESPONSE}, or its default; at least a second. */
    public static Duration responseTime(RunSpec app) {
        return seconds(app, RESPONSE)
                .map(time -> time.isZero() ? Duration.ofSeconds(1) : time)
                .orElse(usual(RESPONSE));
    }

    /** The default of one of these labels. */
    public static Duration usual(String label) {
        return Duration.ofSeconds(Long.parseLong(Labels.named(label).usual()));
    }

    /** Empty without the label, or if it cannot be read. */
    public static Optional<Duration> seconds(RunSpec app, String label) {
        return Labels.named(label)
                .given(app.labels())
                .map(String::strip)
                .map(text -> Duration.ofSeconds(Long.parseLong(text)));
    }
}
