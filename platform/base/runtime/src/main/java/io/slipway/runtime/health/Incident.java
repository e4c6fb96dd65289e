package io.slipway.runtime.health;

import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A problem with the problems that follow from it. */
public record Incident(Problem cause, List<Problem> effects) {
    private static final int EFFECTS_SHOWN = 10;

    /** Sorts the effects: critical ones first, then the oldest. */
    public Incident {
        effects = effects.stream()
                .sorted(Comparator.comparing(Problem::severity)
                        .thenComparing(Problem::since)
                        .thenComparing(Problem::id))
                .toList();
    }

    /** The cause, with its effects named in its text. */
    public Problem summary() {
        return effects.isEmpty()
                ? cause
                : cause.withCause(cause.cause() + "; effects: "
                        + shown().map(Incident::label).collect(Collectors.joining(", "))
                        + (effects.size() > EFFECTS_SHOWN ? " and " + (effects.size() - EFFECTS_SHOWN) + " more" : ""));
    }

    /** Whether its summary names a critical effect on a workload that an earlier summary lacks. */
    public boolean isWorseThan(Problem earlier) {
        return shown().anyMatch(one ->
                one.isCritical() && !one.path().isEmpty() && !earlier.cause().contains(label(one)));
    }

    private Stream<Problem> shown() {
        return effects.stream().limit(EFFECTS_SHOWN);
    }

    private static String label(Problem effect) {
        return effect.id()
                + (effect.isCritical()
                        ? " (critical, since " + effect.since().truncatedTo(ChronoUnit.SECONDS) + ")"
                        : "");
    }
}
