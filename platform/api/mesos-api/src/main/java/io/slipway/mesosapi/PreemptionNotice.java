package io.slipway.mesosapi;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * Tells a framework that one of its tasks has to go. It is a status update with the task's unchanged state and the
 * reason {@code REASON_CONTAINER_PREEMPTED}, which the task's last update has too.
 *
 * @param message for whom it has to go
 * @param deadline when the master kills it
 */
public record PreemptionNotice(String message, Instant deadline) {

    private static final String DEADLINE_LABEL = "SLIPWAY_PREEMPTION_DEADLINE";

    /** Empty if the update is no notice. */
    public static Optional<PreemptionNotice> of(TaskStatus status) {
        if (status.reason() != TaskStatus.Reason.REASON_CONTAINER_PREEMPTED
                || status.source() != TaskStatus.Source.SOURCE_MASTER) {
            return Optional.empty();
        }
        return Optional.ofNullable(status.attached().labels().get(DEADLINE_LABEL))
                .map(deadline -> new PreemptionNotice(status.message(), Instant.parse(deadline)));
    }

    /** Makes an update of the master into this notice. */
    public TaskStatus in(TaskStatus status) {
        return status.because(TaskStatus.Reason.REASON_CONTAINER_PREEMPTED, message)
                .with(
                        status.checks(),
                        new TaskStatus.Attached(
                                status.attached().executor(), Bytes.NONE, Map.of(DEADLINE_LABEL, deadline.toString())));
    }
}
