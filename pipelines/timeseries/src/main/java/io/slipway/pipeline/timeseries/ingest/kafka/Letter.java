package io.slipway.pipeline.timeseries.ingest.kafka;

import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * A dead letter.
 *
 * @param timestamp when it was written
 * @param versionUs the time of its message; its own if the writer did not record that
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record Letter(
        long timestamp, long versionUs, String program, String origin, String reason, byte @Nullable [] value) {
    /** In the order of their messages. An origin ends with the offset, so a longer one is later. */
    public static final Comparator<Letter> AS_SENT = Comparator.comparingLong(Letter::versionUs)
            .thenComparingInt(letter -> letter.origin().length())
            .thenComparing(Letter::origin);

    static Letter of(ConsumerRecord<byte[], byte[]> letter) {
        return new Letter(
                letter.timestamp(),
                KafkaMessages.version(letter, letter.timestamp()),
                header(letter, "program"),
                header(letter, "origin"),
                header(letter, "reason"),
                letter.value());
    }

    /** The same with another reason. */
    public Letter because(String other) {
        return new Letter(timestamp, versionUs, program, origin, other, value);
    }

    private static String header(ConsumerRecord<byte[], byte[]> letter, String name) {
        Header header = letter.headers().lastHeader(name);
        return header == null || header.value() == null ? "" : new String(header.value(), StandardCharsets.UTF_8);
    }
}
