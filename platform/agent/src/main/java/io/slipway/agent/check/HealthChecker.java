package io.slipway.agent.check;

import io.slipway.mesosapi.HealthCheck;
import io.slipway.mesosapi.HealthReport;
import io.slipway.runtime.loop.EventLoop;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Runs one health check of a task: after its delay, one probe after the other with the interval between them. Owner:
 * the loop it is given.
 */
public final class HealthChecker {
    /** Most programs start within this time, so earlier failures tell nothing. */
    private static final Duration USUAL_START = Duration.ofSeconds(10);

    /** The causes may all differ, as the output of a command does. */
    private static final int EARLY_CAUSES_MAX = 3;

    private final Set<String> earlyCauses = new HashSet<>();
    private final Instant started;
    private final HealthStreak streak;
    private final Probing probing;
    private final EventLoop loop;
    private final Listener listener;

    /** Gets the results, on the loop. */
    public interface Listener {
        /** The health or the number of failures has changed. */
        void changed(HealthReport report);

        /** The maximum number of consecutive failures is reached; the check has ended. */
        void gaveUp(HealthReport report);

        /** It fails for this cause, which does not count during the grace period. */
        default void failsEarly(String cause) {}
    }

    /**
     * @param started when the task started
     * @param before the latest report before the agent was restarted; null when there was none
     */
    public HealthChecker(
            HealthCheck check,
            Instant started,
            @Nullable HealthReport before,
            Prober prober,
            EventLoop loop,
            Listener listener) {
        this.started = started;
        this.streak = new HealthStreak(check, started, before);
        this.probing = new Probing(
                new Probing.Plan(check.probe(), check.interval(), check.timeout()), prober, loop, this::judge);
        this.loop = loop;
        this.listener = listener;
    }

    /** Starts after {@code delay}. */
    public void start(Duration delay) {
        probing.start(delay);
    }

    /** Stops the check; the result of a running probe is ignored. */
    public void stop() {
        probing.stop();
    }

    private void judge(Prober.Answer answer) {
        if (answer.kind() == Prober.Answer.Kind.NONE) {
            return;
        }
        Instant now = loop.clock().now();
        HealthStreak.Verdict verdict = answer.kind() == Prober.Answer.Kind.SUCCESS
                ? streak.succeeded(now)
                : streak.failed(answer.words(), now);
        HealthReport changed = verdict.changed();
        if (changed != null && verdict.giveUp()) {
            stop();
            listener.gaveUp(changed);
        } else if (changed != null) {
            listener.changed(changed);
        } else if (answer.kind() != Prober.Answer.Kind.SUCCESS
                && !now.isBefore(started.plus(USUAL_START))
                && earlyCauses.size() < EARLY_CAUSES_MAX
                && earlyCauses.add(answer.words())) {
            listener.failsEarly(answer.words());
        }
    }
}
