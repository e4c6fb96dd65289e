package io.slipway.universe.kafkaconnect;

import io.slipway.client.json.Json;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.apache.kafka.common.utils.Sanitizer;

/**
 * What Connect's own metrics say about a task of this worker.
 *
 * @param records a number that changes when the task advances
 * @param waiting what shows that it should advance; empty if it may have nothing to do
 * @param pause how long it may rest by its own settings
 */
record TaskProgress(long records, String waiting, Duration pause) {
    /** A sink without records asks for more at each commit, by default every ten seconds. */
    private static final int SILENT_SECONDS = 60;

    /** Empty while the task starts or stops. */
    static Optional<TaskProgress> read(MBeanServer beans, WorkerProbe probe, Json connector, long task) {
        String name = connector.at("status", "name").text("");
        String type = connector.at("status", "type").text("");
        try {
            var own = new ObjectName("kafka.connect:type=" + type + "-task-metrics,connector="
                    + Sanitizer.jmxSanitize(name) + ",task=" + task);
            Json settings = connector.at("info", "config");
            if (type.equals("source")) {
                return Optional.of(ofSource(
                        number(beans, own, "source-record-write-total"),
                        number(beans, own, "source-record-active-count"),
                        settings,
                        () -> probe.offsets(name)));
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

    /**
     * A quiet source looks like one that hangs, unless it commits heartbeats in its PostgreSQL. Then its offset must
     * move. Its records only tell during a snapshot: afterwards it sends heartbeats to Kafka even if it reads nothing.
     */
    static TaskProgress ofSource(long written, long unwritten, Json settings, Supplier<List<Json>> offsets) {
        String waiting = unwritten > 0 ? "Kafka has taken none of its records" : "";
        String interval = settings.get("heartbeat.interval.ms").text("");
        boolean beats = interval.matches("[1-9][0-9]{0,9}")
                && settings.get("heartbeat.action.query").text("").contains("pg_logical_emit_message")
                && !settings.get("snapshot.mode").text("").equals("initial_only");
        if (!beats) {
            return new TaskProgress(written, waiting, Duration.ZERO);
        }
        List<Json> stored = offsets.get();
        boolean streams = !stored.isEmpty()
                && stored.stream().allMatch(one -> one.at("offset", "snapshot").isMissing());
        return new TaskProgress(
                streams ? stored.hashCode() : written,
                waiting.isEmpty() ? "it has read neither a change nor its heartbeat" : waiting,
                Duration.ofMillis(3 * Long.parseLong(interval)));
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
