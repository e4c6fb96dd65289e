package io.slipway.universe.kafkaconnect;

import io.slipway.client.json.Json;
import java.time.Duration;
import java.util.Optional;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.apache.kafka.common.utils.Sanitizer;

/**
 * What Connect's own metrics say about a task of this worker.
 *
 * @param records a count that changes when the task advances
 * @param waiting what shows that it should advance; empty if it may have nothing to do
 * @param pause how long it may rest by its own settings
 */
record TaskProgress(long records, String waiting, Duration pause) {
    /** A sink without records asks for more at each commit, by default every ten seconds. */
    private static final int SILENT_SECONDS = 60;

    /** Empty while the task starts or stops. */
    static Optional<TaskProgress> read(MBeanServer beans, Json connector, long task) {
        String name = connector.at("status", "name").text("");
        String type = connector.at("status", "type").text("");
        try {
            var own = new ObjectName("kafka.connect:type=" + type + "-task-metrics,connector="
                    + Sanitizer.jmxSanitize(name) + ",task=" + task);
            Json settings = connector.at("info", "config");
            if (type.equals("source")) {
                return Optional.of(ofSource(
                        number(beans, own, "source-record-poll-total"),
                        number(beans, own, "source-record-write-total"),
                        number(beans, own, "source-record-active-count"),
                        settings));
            }
            String client = settings.get("consumer.override.client.id").text("connector-consumer-" + name + "-" + task);
            String consumer = "kafka.consumer:client-id=" + Sanitizer.jmxSanitize(client) + ",type=consumer-";
            long lag = 0;
            for (ObjectName partition :
                    beans.queryNames(new ObjectName(consumer + "fetch-manager-metrics,partition=*,*"), null)) {
                lag += number(beans, partition, "records-lag");
            }
            return Optional.of(ofSink(
                    number(beans, own, "sink-record-read-total"),
                    lag,
                    number(beans, new ObjectName(consumer + "metrics"), "last-poll-seconds-ago")));
        } catch (JMException e) {
            return Optional.empty();
        }
    }

    /** A quiet source looks like one that hangs, unless it commits heartbeats in its PostgreSQL. */
    static TaskProgress ofSource(long polled, long written, long unwritten, Json settings) {
        if (unwritten > 0) {
            return new TaskProgress(written, "Kafka has taken none of its records", Duration.ZERO);
        }
        String interval = settings.get("heartbeat.interval.ms").text("");
        boolean beats = interval.matches("[1-9][0-9]{0,9}")
                && settings.get("connector.class").text("").contains("Postgres")
                && !settings.get("heartbeat.action.query").text("").isBlank()
                && !settings.get("snapshot.mode").text("").equals("initial_only");
        return beats
                ? new TaskProgress(
                        polled,
                        "it has read neither a change nor its heartbeat",
                        Duration.ofMillis(3 * Long.parseLong(interval)))
                : new TaskProgress(polled, "", Duration.ZERO);
    }

    /** Committed offsets cannot tell: a sink that writes large files holds them back for hours. */
    static TaskProgress ofSink(long read, long lag, long secondsSincePoll) {
        if (secondsSincePoll > SILENT_SECONDS) {
            return new TaskProgress(read, "it has not finished writing its records", Duration.ZERO);
        }
        return new TaskProgress(read, lag > 0 ? "it has read none of the waiting records" : "", Duration.ZERO);
    }

    private static long number(MBeanServer beans, ObjectName name, String attribute) throws JMException {
        return ((Number) beans.getAttribute(name, attribute)).longValue();
    }
}
