package io.slipway.agent.status;

import io.slipway.agent.checkpoint.ReportRecord;
import io.slipway.mesosapi.TaskStatus;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The queue of one task's reports to its framework. They are sent in order, one at a time, each until it is
 * acknowledged. Pure; owned by one loop.
 */
final class ReportStream {
    private static final Duration MIN_BACKOFF = Duration.ofSeconds(10);
    private static final Duration MAX_BACKOFF = Duration.ofMinutes(10);

    private final Deque<TaskStatus> pending = new ArrayDeque<>();
    private @Nullable TaskStatus latest;
    private Duration backoff = MIN_BACKOFF;

    ReportStream(ReportRecord record) {
        this.latest = record.latest();
        pending.addAll(record.pending());
    }

    /** Adds a report. Returns whether it is the next to send. */
    boolean add(TaskStatus status) {
        if (status.restarts() > 0) {
            // It outdates the others, of which a crash loop would collect thousands. The first may have been sent.
            while (pending.size() > 1) {
                pending.removeLast();
            }
        }
        latest = status;
        pending.add(status);
        return pending.size() == 1;
    }

    /** Remembers a report that is sent without acknowledgement. */
    void setLatest(TaskStatus status) {
        latest = status;
    }

    /** The report to send now; null when all are acknowledged. */
    @Nullable
    TaskStatus head() {
        return pending.peek();
    }

    /** Removes the acknowledged report. Returns false when {@code uuid} is not that of the report that was sent. */
    boolean acknowledge(UUID uuid) {
        TaskStatus head = pending.peek();
        if (head == null || !uuid.equals(head.uuid())) {
            return false;
        }
        pending.remove();
        backoff = MIN_BACKOFF;
        return true;
    }

    /** How long to wait for an acknowledgement before the next retry; twice as long each time. */
    Duration nextBackoff() {
        Duration now = backoff;
        Duration doubled = backoff.multipliedBy(2);
        backoff = doubled.compareTo(MAX_BACKOFF) > 0 ? MAX_BACKOFF : doubled;
        return now;
    }

    /** A new session starts with the shortest backoff. */
    void resetBackoff() {
        backoff = MIN_BACKOFF;
    }

    /** Whether the task has ended and all its reports are acknowledged. */
    boolean finished() {
        return pending.isEmpty() && latest != null && latest.state().terminal();
    }

    @Nullable
    TaskStatus latest() {
        return latest;
    }

    ReportRecord record() {
        return new ReportRecord(latest, java.util.List.copyOf(pending));
    }

    /** Whether a report with this UUID waits for its acknowledgement. */
    boolean has(UUID uuid) {
        return pending.stream().anyMatch(status -> uuid.equals(status.uuid()));
    }
}
