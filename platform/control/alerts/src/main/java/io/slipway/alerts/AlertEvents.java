package io.slipway.alerts;

import io.slipway.alerts.state.AlertRecord;
import io.slipway.alerts.state.AlertsCore;
import io.slipway.alerts.state.Receiver;
import io.slipway.alerts.state.Silence;
import io.slipway.runtime.events.EventLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The entries of the event log for changes of receivers and silences. */
final class AlertEvents {
    private AlertEvents() {}

    /** Returns what logs the event of a record, if it has one. */
    static Optional<Runnable> of(AlertRecord record, AlertsCore before, EventLog log) {
        if (record instanceof AlertRecord.ReceiverSet set) {
            return Optional.of(of(
                    "receiver-set", set.receiver(), log, "gets", set.receiver().gets()));
        } else if (record instanceof AlertRecord.ReceiverRemoved removed) {
            return before.outbox(removed.name()).map(outbox -> of("receiver-removed", outbox.receiver(), log));
        } else if (record instanceof AlertRecord.SilenceSet set) {
            return Optional.of(of("silence-set", set.silence(), log));
        } else if (record instanceof AlertRecord.SilenceEnded ended) {
            return before.silence(ended.id()).map(silence -> of("silence-ended", silence, log));
        }
        return Optional.empty();
    }

    private static Runnable of(String kind, Silence silence, EventLog log) {
        return () -> log.log(
                kind,
                "silence",
                silence.id(),
                "path",
                silence.path(),
                "covers",
                silence.inWords(),
                "until",
                silence.until().toString(),
                "by",
                silence.by(),
                "reason",
                silence.reason());
    }

    /** The teams of a receiver decide who sees the event. */
    private static Runnable of(String kind, Receiver receiver, EventLog log, String... more) {
        List<String> fields = new ArrayList<>(List.of("receiver", receiver.name()));
        fields.addAll(List.of(more));
        if (!receiver.route().teams().isEmpty()) {
            fields.addAll(List.of("team", String.join(",", receiver.route().teams())));
        }
        return () -> log.log(kind, fields.toArray(String[]::new));
    }
}
