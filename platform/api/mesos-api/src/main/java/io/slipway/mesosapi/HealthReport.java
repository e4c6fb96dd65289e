package io.slipway.mesosapi;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state of a task's health check, as reported by its agent. Marathon shows these fields as {@code
 * healthCheckResults}. For a task with several checks, this is a failing one, if there is one, and has the others
 * attached.
 *
 * @param alive the latest result
 * @param consecutiveFailures the number of failures since the last success
 * @param firstSuccess the time of the first success
 * @param lastSuccess the time of the last success
 * @param lastFailure the time of the last failure
 * @param lastFailureCause the cause of the last failure, as a message
 * @param check the index of the check, from 0
 * @param others the reports of the other checks that have a result; these have no others themselves
 */
public record HealthReport(
        boolean alive,
        int consecutiveFailures,
        @Nullable Instant firstSuccess,
        @Nullable Instant lastSuccess,
        @Nullable Instant lastFailure,
        @Nullable String lastFailureCause,
        int check,
        List<HealthReport> others) {
    /** Copies the list. */
    public HealthReport {
        others = List.copyOf(others);
    }

    /** The report of the only check, or the first one. */
    public HealthReport(
            boolean alive,
            int consecutiveFailures,
            @Nullable Instant firstSuccess,
            @Nullable Instant lastSuccess,
            @Nullable Instant lastFailure,
            @Nullable String lastFailureCause) {
        this(alive, consecutiveFailures, firstSuccess, lastSuccess, lastFailure, lastFailureCause, 0, List.of());
    }

    /** A copy for another check. */
    public HealthReport of(int number) {
        return new HealthReport(
                alive,
                consecutiveFailures,
                firstSuccess,
                lastSuccess,
                lastFailure,
                lastFailureCause,
                number,
                List.of());
    }

    /** A copy with the reports of other checks. */
    public HealthReport with(List<HealthReport> some) {
        return new HealthReport(
                alive, consecutiveFailures, firstSuccess, lastSuccess, lastFailure, lastFailureCause, check, some);
    }

    /** This report and the others, sorted by index. */
    public List<HealthReport> each() {
        List<HealthReport> each = new ArrayList<>(others);
        each.add(with(List.of()));
        each.sort(Comparator.comparingInt(HealthReport::check));
        return each;
    }
}
