package io.slipway.agent.check;

import io.slipway.mesosapi.HealthCheck;
import io.slipway.mesosapi.HealthReport;
import io.slipway.runtime.loop.EventLoop;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Runs one health check of a task: after its delay, one probe after the other with the interval between them. Owner:
 * the loop it is given.
 */
public final class HealthChecker {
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
        }
    }
}
