package io.slipway.alerts.state;

import java.util.List;

/** A change of {@link AlertsCore} in the log. */
public sealed interface AlertRecord {
    /** A new or changed receiver. */
    record ReceiverSet(Receiver receiver) implements AlertRecord {}

    /** A receiver is gone, with its alerts. */
    record ReceiverRemoved(String name) implements AlertRecord {}

    /** A new or changed silence. */
    record SilenceSet(Silence silence) implements AlertRecord {}

    /** A silence has expired or was removed. */
    record SilenceEnded(String id) implements AlertRecord {}

    /** Alerts are to be sent. */
    record Queued(String receiver, List<Alert> alerts) implements AlertRecord {}

    /** A request has succeeded, with the alerts up to this number. */
    record Accepted(String receiver, long upTo) implements AlertRecord {}

    /** Requests have begun to fail, or fail for another reason. */
    record Failed(String receiver, Outbox.Failure failure) implements AlertRecord {}
}
