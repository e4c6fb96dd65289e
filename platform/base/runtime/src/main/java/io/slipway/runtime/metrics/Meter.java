package io.slipway.runtime.metrics;

import io.slipway.runtime.config.Problems;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * The declaration of a metric. Metrics are declared before use, so that their description is always exposed and the
 * documentation can be checked.
 *
 * @param name dotted and lower-case, such as {@code master.offers.sent}
 * @param kind the type of the metric
 * @param help one sentence, with the unit
 * @param tags the keys of its tags
 */
public record Meter(String name, Kind kind, String help, List<String> tags) {
    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9]*(\\.[a-z0-9]+)*");

    /** The type of a metric. */
    public enum Kind {
        /** Only increases, from 0 at the start of the process. */
        COUNTER("_total"),
        /** Increases and decreases. */
        GAUGE(""),
        /** Counts events and their duration, in buckets. */
        TIMER("_seconds");

        private final String ending;

        Kind(String ending) {
            this.ending = ending;
        }
    }

    /** @throws io.slipway.runtime.config.ConfigException if the name is invalid or the help is missing */
    public Meter {
        tags = List.copyOf(tags);
        Problems problems = new Problems();
        problems.check(NAME.matcher(name).matches(), "meter '" + name + "': expected a name such as master.offers");
        problems.check(!help.isBlank(), "meter '" + name + "' has no help: describe what it counts, and the unit");
        problems.throwIfAny();
    }

    /** Declares a counter. */
    public static Meter counter(String name, String help, String... tags) {
        return new Meter(name, Kind.COUNTER, help, List.of(tags));
    }

    /** Declares a gauge. */
    public static Meter gauge(String name, String help, String... tags) {
        return new Meter(name, Kind.GAUGE, help, List.of(tags));
    }

    /** Declares a timer. */
    public static Meter timer(String name, String help, String... tags) {
        return new Meter(name, Kind.TIMER, help, List.of(tags));
    }

    /** The name in the Prometheus text format. */
    public String exposedName() {
        return name.replace('.', '_') + kind.ending;
    }

    /** The type in the Prometheus text format. */
    public String exposedKind() {
        return kind == Kind.TIMER ? "histogram" : kind.name().toLowerCase(Locale.ROOT);
    }
}
