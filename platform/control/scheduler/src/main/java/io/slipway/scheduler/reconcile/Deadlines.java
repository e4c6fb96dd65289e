package io.slipway.scheduler.reconcile;

import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.UnreachableStrategy;
import io.slipway.runtime.skew.StoredTimes;
import io.slipway.scheduler.deployment.Deployment;
import io.slipway.scheduler.instance.Condition;
import io.slipway.scheduler.instance.Instance;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** When unreachable instances and deployments time out. Pure. */
final class Deadlines {
    private Deadlines() {}

    /** When an unreachable instance becomes inactive or is removed; empty when it never does. */
    static Optional<Instant> of(RunSpec app, Instance instance, Instant connectedAt, Instant now) {
        if (!instance.condition().isUnreachable()
                || !(app.unreachableStrategy() instanceof UnreachableStrategy.After after)) {
            return Optional.empty();
        }
        Instant since = instance.since().isBefore(connectedAt) || StoredTimes.isAhead(instance.since(), now)
                ? connectedAt
                : instance.since();
        boolean inactive = instance.condition() == Condition.UNREACHABLE_INACTIVE;
        return Optional.of(since.plusSeconds(
                inactive
                        ? Math.max(0, after.expungeAfterSeconds() - after.inactiveAfterSeconds())
                        : after.inactiveAfterSeconds()));
    }

    /** When a deployment times out; empty when it never does. */
    static Optional<Instant> of(Deployment deployment) {
        return deployment.after().values().stream()
                .flatMap(app -> timeout(app).stream())
                .min(Duration::compareTo)
                .map(timeout -> deployment.startedAt().plus(timeout));
    }

    private static Optional<Duration> timeout(RunSpec app) {
        String label = app.labels().get(AppDefinition.DEPLOYMENT_TIMEOUT_LABEL);
        return label != null && label.matches("\\d{1,9}")
                ? Optional.of(Duration.ofSeconds(Long.parseLong(label)))
                : Optional.empty();
    }
}
