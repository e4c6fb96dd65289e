package io.slipway.problems;

import io.slipway.scheduler.instance.Failure;
import io.slipway.scheduler.instance.Instance;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Tasks of an app or pod that fail again and again.
 *
 * @param failures newest first
 * @param quiet the time without a failure after which it is over: twice the longest recent gap between two
 */
record CrashLoop(List<Failure> failures, Duration quiet) {
    private static final int FAILURES_MIN = 3;
    private static final Duration WINDOW = Duration.ofMinutes(15);
    private static final Duration QUIET_MIN = Duration.ofSeconds(30);

    /**
     * @param failures newest first
     * @param delayed whether the next attempt is still to come
     */
    static Optional<CrashLoop> of(List<Failure> failures, int instances, boolean delayed, Instant now) {
        if (failures.isEmpty()) {
            return Optional.empty();
        }
        Instant last = failures.get(0).timestamp();
        List<Failure> recent = failures.stream()
                .filter(one -> one.timestamp().isAfter(last.minus(WINDOW)))
                .toList();
        Duration quiet = QUIET_MIN;
        // Instances can fail together, so that only a longer series shows how long they live.
        for (int i = 1; i < recent.size() && i - 1 <= instances; i++) {
            Duration twice = Duration.between(
                            recent.get(i).timestamp(), recent.get(i - 1).timestamp())
                    .multipliedBy(2);
            quiet = twice.compareTo(quiet) > 0 ? twice : quiet;
        }
        boolean lasts = now.isBefore(last.plus(quiet)) && now.isBefore(last.plus(WINDOW));
        return recent.size() >= FAILURES_MIN && (lasts || delayed)
                ? Optional.of(new CrashLoop(recent, quiet))
                : Optional.empty();
    }

    Instant since() {
        return failures.get(failures.size() - 1).timestamp();
    }

    /** The node of all failures; empty if they were on several. */
    Optional<String> onlyNode() {
        return Optional.of(failures.get(0).host())
                .filter(host -> failures.stream().allMatch(one -> one.host().equals(host)));
    }

    /** Whether a running instance is not part of the loop. */
    boolean spares(Instance running, Instant now) {
        return running.since().isBefore(since())
                || running.since().isBefore(now.minus(quiet))
                || onlyNode()
                        .filter(host -> !host.equals(running.placed().hostname()))
                        .isPresent();
    }

    String describe() {
        return "its tasks keep failing, last on " + failures.get(0).host() + ": "
                + failures.get(0).message();
    }
}
