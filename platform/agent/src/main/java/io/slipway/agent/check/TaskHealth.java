package io.slipway.agent.check;

import io.slipway.mesosapi.HealthCheck;
import io.slipway.mesosapi.HealthReport;
import io.slipway.runtime.loop.EventLoop;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * All health checks of one task. It is healthy when all of them succeed, and killed when one of them gives up. Owner:
 * the loop it is given.
 */
public final class TaskHealth {
    private final List<Single> checks = new ArrayList<>();
    private final HealthChecker.Listener listener;
    private @Nullable HealthReport reported;

    /** One of the checks, with its latest report. */
    private final class Single implements HealthChecker.Listener {
        private final HealthCheck check;
        private final HealthChecker checker;
        private final int number = checks.size();
        private @Nullable HealthReport report;

        Single(HealthCheck check, Instant started, @Nullable HealthReport before, Prober prober, EventLoop loop) {
            this.check = check;
            this.report = before;
            this.checker = new HealthChecker(check, started, before, prober, loop, this);
        }

        @Override
        public void changed(HealthReport now) {
            report = now.of(number);
            HealthReport all = together(this);
            if (all != null && !all.equals(reported)) {
                reported = all;
                listener.changed(all);
            }
        }

        @Override
        public void failsEarly(String cause) {
            listener.failsEarly(cause);
        }

        @Override
        public void gaveUp(HealthReport now) {
            stop();
            report = now.of(number);
            listener.gaveUp(beside(now.of(number)));
        }
    }

    /**
     * The checks of a task.
     *
     * @param first the first one; {@link HealthCheck#also()} has the others
     * @param started when the task started
     * @param before the latest report before the agent was restarted; null when there was none
     */
    public TaskHealth(
            HealthCheck first,
            Instant started,
            @Nullable HealthReport before,
            Prober prober,
            EventLoop loop,
            HealthChecker.Listener listener) {
        this.listener = listener;
        this.reported = before;
        boolean single = first.also() == null;
        for (HealthCheck check = first; check != null; check = check.also()) {
            checks.add(new Single(check, started, of(before, checks.size(), single), prober, loop));
        }
    }

    /** The report of an earlier version covers one check only: if that had failed, the others start without one. */
    private static @Nullable HealthReport of(@Nullable HealthReport before, int number, boolean single) {
        if (before == null || single) {
            return before;
        }
        if (before.others().isEmpty() && before.alive()) {
            return before.of(number);
        }
        return before.each().stream()
                .filter(report -> report.check() == number)
                .findFirst()
                .orElse(null);
    }

    /** Starts the checks, without their delay if the task was {@code recovered} after a restart of the agent. */
    public void start(boolean recovered) {
        checks.forEach(each -> each.checker.start(recovered ? Duration.ZERO : each.check.delay()));
    }

    /** Stops the checks; results of running probes are ignored. */
    public void stop() {
        checks.forEach(each -> each.checker.stop());
    }

    /** The report of a failing check if there is one; null while one has no report yet; else that of {@code latest}. */
    private @Nullable HealthReport together(Single latest) {
        boolean silent = false;
        for (Single each : checks) {
            HealthReport report = each.report;
            if (report != null && !report.alive()) {
                return beside(report);
            }
            silent |= report == null;
        }
        HealthReport report = latest.report;
        return silent || report == null ? null : beside(report);
    }

    /** The report {@code one} together with those of the other checks. */
    private HealthReport beside(HealthReport one) {
        List<HealthReport> others = new ArrayList<>();
        for (Single each : checks) {
            HealthReport report = each.report;
            if (report != null && report.check() != one.check()) {
                others.add(report);
            }
        }
        return one.with(others);
    }
}
