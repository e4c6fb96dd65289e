package io.slipway.pipeline.timeseries.server;

import java.util.Map;

/** A field of a program's status that is also a metric. */
enum Metric {
    WATCHING("watching", "watch_up", "1 if lag and dead letters could be measured."),
    LAG("lag", "lag_messages", "Messages that the sinks have not stored."),
    LAG_SECONDS("lagSeconds", "lag_seconds", "How long the oldest of them has been seen waiting."),
    SINKS("sinks", "sinks", "Sinks that have partitions of the topic."),
    OPEN_LETTERS("openDeadLetters", "dead_letters_open", "Dead letters that were neither replayed nor dismissed."),
    MESSAGES("messagesRead", "messages_read_total", "Messages that this sink has read."),
    STORED("pointsStored", "points_stored_total", "Points of the topic that this sink has stored."),
    LETTERS("deadLettered", "dead_letters_total", "Messages that this sink could not use."),
    CORRECTED("corrected", "points_corrected_total", "Points that were removed because later ones correct them."),
    RETRIES("retries", "write_retries_total", "Writes to Cassandra that were repeated."),
    IN_FLIGHT("batchesInFlight", "batches_in_flight", "Writes that are under way or wait for a retry."),
    FUTURE("pointsInFuture", "future_points_total", "Stored points that were more than a day ahead."),
    QUERIES("queries", "queries_total", "Queries of KairosDB's API."),
    REFUSED("queriesRefused", "queries_refused_total", "Queries of KairosDB's API that were refused."),
    READ("pointsRead", "points_read_total", "Points that queries of KairosDB's API have read."),
    WRITTEN("pointsWritten", "points_written_total", "Points that clients have sent over HTTP.");

    private final String field;
    private final String exported;
    private final String help;

    Metric(String field, String name, String help) {
        this.field = field;
        exported = "timeseries_" + name;
        this.help = help;
    }

    String exported() {
        return exported;
    }

    /** Its lines in Prometheus' text format; none if the status lacks it. */
    String lines(Map<String, ?> status) {
        String type = exported.endsWith("_total") ? "counter" : "gauge";
        return status.get(field) instanceof Number value
                ? "# HELP %1$s %2$s\n# TYPE %1$s %3$s\n%1$s %4$s\n".formatted(exported, help, type, value)
                : "";
    }
}
