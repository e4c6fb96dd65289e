package io.slipway.master.frameworks;

import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.FrameworkInfo;
import io.slipway.mesosapi.FrameworkInfo.Capability;
import io.slipway.mesosapi.TaskState;
import java.time.Instant;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A framework.
 *
 * <p>States: connected; disconnected when its subscription ends; connected again when it resubscribes; ended by a
 * teardown or when its failover timeout expires. Owned by the master's loop.
 */
public final class Framework {
    private static final long NONE = -1;

    private final FrameworkId id;
    private final OpenReconciliation reconciliation = new OpenReconciliation();
    private final TreeSet<String> suppressed = new TreeSet<>();
    private FrameworkInfo info;
    private Call.PreemptionTerms terms = Call.PreemptionTerms.NONE;
    private long connection = NONE;
    private boolean recovered = true;
    private boolean answered;
    private boolean builtIn;
    private final Instant registeredAt;
    private @Nullable Instant reregisteredAt;
    private @Nullable Instant disconnectedAt;
    private long endsNanos;
    private long beatNanos;

    /** @param info with its id */
    public Framework(FrameworkId id, FrameworkInfo info, Instant registeredAt) {
        this.id = id;
        this.info = info;
        this.registeredAt = registeredAt;
    }

    /** The framework has subscribed. */
    public void connect(long newConnection, FrameworkInfo newInfo, Set<String> suppressedRoles, long nowNanos) {
        connection = newConnection;
        recovered = false;
        disconnectedAt = null;
        beatNanos = nowNanos;
        update(newInfo, suppressedRoles);
    }

    /** The framework updated its registration. */
    public void update(FrameworkInfo newInfo, Set<String> suppressedRoles) {
        info = newInfo;
        suppressed.clear();
        suppressed.addAll(suppressedRoles);
    }

    /** The framework resubscribed. */
    public void resubscribed(Instant now) {
        reregisteredAt = now;
    }

    /** The subscription ended; the framework ends at {@code deadlineNanos} unless it resubscribes. */
    public void disconnect(Instant now, long deadlineNanos) {
        connection = NONE;
        disconnectedAt = now;
        endsNanos = deadlineNanos;
    }

    /** A heartbeat was sent. */
    public void beat(long nowNanos) {
        beatNanos = nowNanos;
    }

    /** The framework accepted or declined an offer. */
    public void answered() {
        answered = true;
    }

    /** Whether it ever accepted or declined an offer of this master. */
    public boolean hasAnswered() {
        return answered;
    }

    /** Suppresses offers for these roles. */
    public void suppress(Set<String> roles) {
        suppressed.addAll(roles);
    }

    /** Requests offers for these roles. */
    public void revive(Set<String> roles) {
        suppressed.removeAll(roles);
    }

    /**
     * The roles that a call for {@code asked} applies to: all if empty; roles that the framework does not have are
     * ignored.
     */
    public Set<String> affectedRoles(Set<String> asked) {
        Set<String> meant = new TreeSet<>(info.roles());
        if (!asked.isEmpty()) {
            meant.retainAll(asked);
        }
        return meant;
    }

    /**
     * The state in the form that this framework understands: without partition awareness, it gets {@code TASK_LOST} for
     * the states that Mesos added later.
     */
    public TaskState visibleState(TaskState state) {
        if (isPartitionAware()) {
            return state;
        }
        return switch (state) {
            case TASK_DROPPED, TASK_UNREACHABLE, TASK_GONE, TASK_GONE_BY_OPERATOR, TASK_UNKNOWN -> TaskState.TASK_LOST;
            default -> state;
        };
    }

    public boolean isPartitionAware() {
        return info.capabilities().contains(Capability.PARTITION_AWARE);
    }

    public OpenReconciliation reconciliation() {
        return reconciliation;
    }

    public FrameworkId id() {
        return id;
    }

    /** The latest registration, with the framework's id. */
    public FrameworkInfo info() {
        return info;
    }

    /** What it has last said about preempting its tasks. */
    public Call.PreemptionTerms terms() {
        return terms;
    }

    public void terms(Call.PreemptionTerms latest) {
        terms = latest;
    }

    /** See {@link io.slipway.mesosapi.SchedulerGateway.Listener#isBuiltIn}. */
    public boolean isBuiltIn() {
        return builtIn;
    }

    public void builtIn(boolean latest) {
        builtIn = latest;
    }

    public boolean isConnected() {
        return connection != NONE;
    }

    /** Whether it is known from an earlier master and has not resubscribed yet. */
    public boolean isRecovered() {
        return recovered;
    }

    /** The number of the subscription; only valid while connected. */
    public long connection() {
        return connection;
    }

    public Instant registeredAt() {
        return registeredAt;
    }

    /** When it last resubscribed; null if it never did. */
    public @Nullable Instant reregisteredAt() {
        return reregisteredAt;
    }

    /** When its subscription ended; null while connected. */
    public @Nullable Instant disconnectedAt() {
        return disconnectedAt;
    }

    /** When it ends unless it resubscribes; only valid while disconnected. */
    public long endsNanos() {
        return endsNanos;
    }

    /** When the last heartbeat was sent. */
    public long beatNanos() {
        return beatNanos;
    }

    /** The roles for which offers are suppressed. */
    public Set<String> suppressed() {
        return suppressed;
    }

    @Override
    public String toString() {
        return id + " (" + info.name() + ")";
    }
}
