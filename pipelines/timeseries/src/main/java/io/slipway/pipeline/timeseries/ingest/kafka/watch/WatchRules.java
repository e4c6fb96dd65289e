package io.slipway.pipeline.timeseries.ingest.kafka.watch;

import io.slipway.pipeline.timeseries.ingest.kafka.Span;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Turns looks at a topic into warnings. They quote no message, because everybody may read them. Not thread-safe. */
final class WatchRules {
    /** Longer than the restart of a sink or a broker. */
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final String topic;
    private final String service;
    private final Duration maxLag;
    private final boolean warnsOfLetters;
    private final Backlog backlog = new Backlog();
    private Instant lastLook;
    private Instant lastSink;
    private List<String> warnings = List.of();

    /** @param counters fields of the status */
    record Verdict(List<String> warnings, Map<String, Long> counters) {
        static final Verdict NONE = new Verdict(List.of(), Map.of());
    }

    /** @param maxLag zero if no lag is a problem */
    WatchRules(String topic, String service, Duration maxLag, boolean warnsOfLetters, Instant start) {
        this.topic = topic;
        this.service = service;
        this.maxLag = maxLag;
        this.warnsOfLetters = warnsOfLetters;
        lastLook = start;
        lastSink = start;
    }

    Verdict seen(List<Span> unread, long sinks, long letters, long expired, Instant now) {
        lastLook = now;
        lastSink = sinks > 0 ? now : lastSink;
        long lag = Span.size(unread);
        Duration waited = backlog.waited(unread, now);
        boolean deserted = !now.isBefore(lastSink.plus(PATIENCE)) && waited.compareTo(PATIENCE) >= 0;
        List<String> found = new ArrayList<>();
        if (!maxLag.isZero() && (deserted || waited.compareTo(maxLag) >= 0)) {
            found.add("Topic " + topic + " has " + count(lag, "waiting message")
                    + (sinks == 0
                            ? ", and no sink reads it. See 'slipway app log " + service + "/query'"
                            : ", some for more than " + maxLag.toSeconds() + " s. See 'slipway app log " + service
                                    + "/query', or raise query.instances"));
        }
        if (warnsOfLetters && letters > 0) {
            found.add("Topic " + topic + " has " + count(letters, "dead letter")
                    + ", which Kafka deletes after its retention, by default 7 days."
                    + " See 'slipway pipeline dead-letters list --service " + service + "'");
        }
        if (warnsOfLetters && expired > 0) {
            found.add("Kafka has deleted " + count(expired, "dead letter") + " of topic " + topic
                    + " that nobody had replayed. Send that data again, and run"
                    + " 'slipway pipeline dead-letters dismiss --service " + service + "'");
        }
        warnings = List.copyOf(found);
        return new Verdict(
                warnings,
                Map.of(
                        "watching",
                        1L,
                        "lag",
                        lag,
                        "lagSeconds",
                        waited.toSeconds(),
                        "sinks",
                        sinks,
                        "openDeadLetters",
                        letters));
    }

    /** There is no Kafka, so nothing waits. One that is installed later gets time to start. */
    Verdict absent(Instant now) {
        lastLook = now;
        lastSink = now;
        warnings = List.of();
        return Verdict.NONE;
    }

    /** The last warnings stay, since nothing says that their cause is gone. */
    Verdict failed(String cause, Instant now) {
        List<String> all = new ArrayList<>(warnings);
        if (!now.isBefore(lastLook.plus(PATIENCE))) {
            all.add("Lag and dead letters of topic " + topic + " are unknown: " + cause);
        }
        return new Verdict(List.copyOf(all), Map.of("watching", 0L));
    }

    private static String count(long number, String one) {
        return number + " " + one + (number == 1 ? "" : "s");
    }
}
