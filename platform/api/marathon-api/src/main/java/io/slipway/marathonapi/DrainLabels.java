package io.slipway.marathonapi;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The labels that set what stops and releases wait for; not part of Marathon's API. */
public final class DrainLabels {
    /** The least time between the decision and SIGTERM. */
    public static final String DELAY = "SLIPWAY_DRAIN_DELAY";

    /** How long open requests may take. */
    public static final String TIMEOUT = "SLIPWAY_DRAIN_TIMEOUT";

    /** How long a request may be without a response until it counts as failed in a release. */
    public static final String RESPONSE = "SLIPWAY_RESPONSE_TIME";

    private static final Duration USUAL_RESPONSE = Duration.ofSeconds(10);

    private DrainLabels() {}

    /** The value of {@link #RESPONSE}, or its default; at least a second. */
    public static Duration responseTime(RunSpec app) {
        return seconds(app, RESPONSE)
                .map(time -> time.isZero() ? Duration.ofSeconds(1) : time)
                .orElse(USUAL_RESPONSE);
    }

    /** Empty without the label, or if it cannot be read. */
    public static Optional<Duration> seconds(RunSpec app, String label) {
        return Optional.ofNullable(app.labels().get(label))
                .map(String::strip)
                .filter(text -> text.matches("\\d{1,5}"))
                .map(text -> Duration.ofSeconds(Long.parseLong(text)));
    }

    /** A sentence for each that cannot be read. */
    public static List<String> warnings(RunSpec app) {
        return Stream.of(DELAY, TIMEOUT, RESPONSE)
                .filter(label ->
                        app.labels().containsKey(label) && seconds(app, label).isEmpty())
                .map(label -> "the label " + label + " of " + app.id() + " is '"
                        + app.labels().get(label) + "', and is ignored; expected whole seconds up to 99999, such as 30")
                .toList();
    }
}
