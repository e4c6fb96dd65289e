package io.slipway.alerts;

import io.slipway.alerts.state.Alert;
import io.slipway.alerts.state.AlertsCore;
import io.slipway.alerts.state.Outbox;
import io.slipway.alerts.state.Receiver;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.time.Backoff;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Decides when one receiver gets its next request, and with how many alerts. Only the leader's memory has it. */
final class Pace {
    /** Between two requests, so that a storm becomes few messages. */
    private static final Duration GAP = Duration.ofSeconds(10);

    /** An Alertmanager forgets its alerts when it restarts. */
    private static final Duration REFRESH = Duration.ofMinutes(1);

    private static final int WEBHOOK_BATCH = 100;
    private static final int TOO_LARGE = 413;

    private final Backoff backoff;
    private Receiver receiver;
    private int batch;
    private boolean busy;
    private boolean backlog;
    private long earliestNanos;
    private long periodicNanos;

    Pace(Receiver receiver, Ids ids, long nanos) {
        this.backoff = new Backoff(Duration.ofSeconds(2), Duration.ofSeconds(30), ids.random());
        this.receiver = receiver;
        reset(nanos);
    }

    private void reset(long nanos) {
        batch = receiver.type() == Receiver.Type.WEBHOOK ? WEBHOOK_BATCH : AlertsCore.WAITING_MAX;
        earliestNanos = nanos;
        periodicNanos = nanos;
    }

    /**
     * Begins a request if one is due, and returns the waiting alerts for it.
     *
     * @param watching whether the cluster looks for problems, which is what a heartbeat says
     */
    Optional<List<Alert>> begin(Outbox outbox, boolean watching, long nanos) {
        if (busy) {
            return Optional.empty();
        }
        if (!outbox.receiver().equals(receiver)) {
            receiver = outbox.receiver();
            reset(nanos);
        }
        boolean periodic = receiver.type() == Receiver.Type.ALERTMANAGER
                || (receiver.type() == Receiver.Type.HEARTBEAT && watching);
        List<Alert> waiting = outbox.waiting();
        busy = nanos - earliestNanos >= 0 && (!waiting.isEmpty() || (periodic && nanos - periodicNanos >= 0));
        backlog = waiting.size() > batch;
        return busy ? Optional.of(waiting.subList(0, Math.min(batch, waiting.size()))) : Optional.empty();
    }

    void end(Sender.Result result, long nanos) {
        busy = false;
        if (result.isAccepted()) {
            backoff.reset();
            earliestNanos = backlog ? nanos : nanos + GAP.toNanos();
            periodicNanos = nanos + (receiver.type() == Receiver.Type.HEARTBEAT ? receiver.every() : REFRESH).toNanos();
        } else {
            batch = result.status() == TOO_LARGE ? Math.max(1, batch / 4) : batch;
            earliestNanos = nanos
                    + Math.max(backoff.next().toNanos(), result.retryAfter().toNanos());
        }
    }
}
