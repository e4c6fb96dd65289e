package io.slipway.scheduler.moves;

import io.slipway.client.Capacity.AppSpread;
import io.slipway.marathonapi.RunSpec;
import io.slipway.placement.Distribution;
import io.slipway.scheduler.decision.DecisionBuilder;
import io.slipway.scheduler.health.Serving;
import io.slipway.scheduler.instance.AppCounts;
import io.slipway.scheduler.instance.Failure;
import io.slipway.scheduler.instance.Goal;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.InstanceId;
import io.slipway.scheduler.state.SchedulerCore;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Follows one instance to a better node. While the app has an instance more, nothing marks that in the log: after a
 * failover it is surplus, and is stopped like any other.
 */
final class Move {
    static final String REASON = "the app is spread over more nodes";

    /** The replacement was known to fit, so it does not wait longer for an offer. */
    private static final Duration LAUNCH = Duration.ofSeconds(20);

    /** The replacement must serve for so long before the move is complete. */
    private static final Duration PROOF = Duration.ofSeconds(5);

    private static final Duration LIMIT = Duration.ofMinutes(10);

    final Instance source;
    final boolean startsFirst;
    final AppSpread spread;

    private final RunSpec app;
    private final Distribution before;
    private final Set<InstanceId> known;
    private final long beganNanos;
    private long idleNanos;

    /** How a move goes on. The failure is empty unless it has ended with one. */
    record Progress(boolean ended, String failure) {
        static final Progress UNDER_WAY = new Progress(false, "");
        static final Progress ENDED = new Progress(true, "");
    }

    Move(SchedulerCore core, SpreadCheck.Proposal proposal, Distribution before, long nowNanos) {
        this.source = Objects.requireNonNull(proposal.source());
        this.startsFirst = proposal.startsFirst();
        this.spread = proposal.spread();
        this.app = core.runSpec(source.app()).orElseThrow();
        this.before = before;
        this.known = core.instances(app.id()).stream().map(Instance::id).collect(Collectors.toSet());
        this.beganNanos = nowNanos;
        this.idleNanos = nowNanos;
    }

    /** Whether nobody has changed the app since the move began. */
    boolean isCurrent(SchedulerCore core) {
        return core.runSpec(app.id())
                .filter(present -> present.version().equals(app.version()))
                .isPresent();
    }

    /** Whether the further instance has got its resources. */
    boolean isLaunched(SchedulerCore core) {
        AppCounts counts = core.instances().counts(app.id());
        return counts.waiting() == 0 && counts.counting() > app.instances();
    }

    Progress advance(DecisionBuilder builder, Survey survey, long nowNanos) {
        List<Instance> all = survey.core().instances(app.id()).stream()
                .filter(Instance::counts)
                .toList();
        Instance old = all.stream()
                .filter(one -> one.id().equals(source.id()))
                .findFirst()
                .orElse(null);
        if (old == null
                || !isCurrent(survey.core())
                || survey.isBusy(app.id())
                || (startsFirst && old.incarnation() != source.incarnation())) {
            return Progress.ENDED;
        }
        Instance fresh = all.stream()
                .filter(one -> startsFirst
                        ? !known.contains(one.id())
                        : one.equals(old) && one.incarnation() > source.incarnation())
                .findFirst()
                .orElse(null);
        String failure = failure(survey, fresh, Duration.ofNanos(nowNanos - beganNanos));
        if (!failure.isEmpty()) {
            if (startsFirst && fresh != null) {
                builder.dismiss(fresh, Goal.STOPPED, "rebalancing has failed: " + failure);
            }
            return new Progress(true, failure);
        }
        if (fresh == null || !all.stream().allMatch(one -> Serving.isServing(app, one))) {
            idleNanos = nowNanos;
        }
        if (nowNanos - idleNanos < PROOF.toNanos()) {
            return Progress.UNDER_WAY;
        }
        if (startsFirst) {
            builder.dismiss(old, Goal.STOPPED, REASON);
        }
        return Progress.ENDED;
    }

    private String failure(Survey survey, @Nullable Instance fresh, Duration took) {
        if (took.compareTo(LIMIT) > 0) {
            return "its instances did not all serve within " + LIMIT.toMinutes() + " minutes";
        }
        if (fresh == null) {
            return "";
        }
        Optional<Failure> crash = survey.core().failures(app.id()).stream()
                .filter(one -> InstanceId.ofTask(one.taskId())
                        .filter(ref -> ref.instance().equals(fresh.id())
                                && (startsFirst || ref.incarnation() > source.incarnation()))
                        .isPresent())
                .findFirst();
        if (fresh.run() == null
                ? !startsFirst || took.compareTo(LAUNCH) < 0
                : before.improves(survey.node(source), survey.node(fresh))) {
            return "";
        }
        return crash.map(one -> "the new instance failed on " + one.host() + ": " + one.message())
                .orElse("the new instance got no room on a better node");
    }
}
