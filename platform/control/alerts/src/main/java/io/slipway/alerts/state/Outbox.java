package io.slipway.alerts.state;

import io.slipway.runtime.health.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A receiver with all that it has been told, or will be.
 *
 * @param open by the ids of problems whose end it is owed: the last alert about each
 * @param waiting the alerts that it has not accepted yet, oldest first
 * @param failure present from a failed request until one succeeds, or the address changes
 */
public record Outbox(Receiver receiver, Map<String, Alert> open, List<Alert> waiting, Optional<Failure> failure) {
    /** A restart of a receiver is not worth an alert. */
    private static final Duration GRACE = Duration.ofSeconds(30);

    /** Copies the collections. */
    public Outbox {
        open = Collections.unmodifiableMap(new TreeMap<>(open));
        waiting = List.copyOf(waiting);
    }

    /** @param reason of the last request, without any secret */
    public record Failure(Instant since, String reason) {}

    /** That the receiver has failed for some time. */
    public Optional<Problem> problem(Instant now) {
        return failure.filter(known -> !now.isBefore(known.since().plus(GRACE)))
                .map(known -> Problem.warning(
                                Receiver.FAILING,
                                receiver.name(),
                                known.reason()
                                        + (waiting.isEmpty() ? "" : "; alerts that wait for it: " + waiting.size()),
                                "slipway alert test " + receiver.name())
                        .criticalIf(waiting.stream()
                                .anyMatch(alert -> alert.problem().isCritical()))
                        .withSince(known.since()));
    }

    Outbox queued(List<Alert> alerts) {
        Map<String, Alert> after = new TreeMap<>(open);
        for (Alert alert : alerts) {
            if (alert.isEnd()) {
                after.remove(alert.problem().id());
            } else {
                after.put(alert.problem().id(), alert);
            }
        }
        return new Outbox(
                receiver,
                after,
                Stream.concat(waiting.stream(), alerts.stream()).toList(),
                failure);
    }

    Outbox accepted(long upTo) {
        return new Outbox(
                receiver,
                open,
                waiting.stream().filter(alert -> alert.number() > upTo).toList(),
                Optional.empty());
    }
}
