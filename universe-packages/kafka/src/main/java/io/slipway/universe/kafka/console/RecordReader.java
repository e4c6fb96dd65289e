package io.slipway.universe.kafka.console;

import io.slipway.client.json.Json;
import io.slipway.runtime.time.Clock;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/** Prints the records of a topic, one a line. It joins no group, so it moves nobody's offsets. */
record RecordReader(TopicRequest request, OutputStream out, Clock clock) {
    private static final Duration POLL = Duration.ofMillis(500);
    private static final Duration SILENCE_MAX = Duration.ofMinutes(1);

    void read(Consumer<byte[], byte[]> consumer, List<TopicPartition> partitions) throws IOException {
        consumer.assign(partitions);
        Map<TopicPartition, Long> ends = new HashMap<>(consumer.endOffsets(partitions));
        consumer.beginningOffsets(partitions)
                .forEach((partition, first) -> consumer.seek(
                        partition,
                        request.last() < 0
                                ? first
                                : Math.max(first, ends.getOrDefault(partition, 0L) - request.last())));
        if (request.follow()) {
            ends.replaceAll((partition, end) -> Long.MAX_VALUE);
        }
        long left = request.max();
        long heard = clock.nanoTime();
        while (left > 0 && hasMore(consumer, ends)) {
            long before = left;
            for (ConsumerRecord<byte[], byte[]> record : consumer.poll(POLL)) {
                if (left > 0
                        && record.offset()
                                < ends.getOrDefault(new TopicPartition(record.topic(), record.partition()), 0L)) {
                    print(record);
                    left--;
                }
            }
            out.flush();
            heard = left < before || request.follow() ? clock.nanoTime() : heard;
            if (clock.nanoTime() - heard > SILENCE_MAX.toNanos()) {
                throw new IllegalStateException("no broker has sent the rest of " + ends.keySet()
                        + " for a minute; 'topic describe' shows their leaders.");
            }
        }
    }

    /** Removes the partitions that have been read. */
    private static boolean hasMore(Consumer<?, ?> consumer, Map<TopicPartition, Long> ends) {
        ends.entrySet().removeIf(end -> consumer.position(end.getKey()) >= end.getValue());
        return !ends.isEmpty();
    }

    private void print(ConsumerRecord<byte[], byte[]> record) throws IOException {
        if (request.json()) {
            out.write(json(record).toString().getBytes(StandardCharsets.UTF_8));
        } else {
            if (!request.separator().isEmpty()) {
                out.write(Objects.requireNonNullElse(record.key(), new byte[0]));
                out.write(request.separator().getBytes(StandardCharsets.UTF_8));
            }
            out.write(Objects.requireNonNullElse(record.value(), new byte[0]));
        }
        out.write('\n');
    }

    private static Json json(ConsumerRecord<byte[], byte[]> record) {
        List<Json> headers = new ArrayList<>();
        for (Header header : record.headers()) {
            headers.add(with(Json.object().with("name", header.key()), "value", header.value()));
        }
        Json place = Json.object()
                .with("partition", record.partition())
                .with("offset", record.offset())
                .with("time", Instant.ofEpochMilli(record.timestamp()).toString());
        return with(with(place, "key", record.key()), "value", record.value()).with("headers", Json.array(headers));
    }

    private static Json with(Json json, String field, byte @Nullable [] bytes) {
        if (bytes == null) {
            return json.with(field, Json.NULL);
        }
        String text = new String(bytes, StandardCharsets.UTF_8);
        return Arrays.equals(text.getBytes(StandardCharsets.UTF_8), bytes)
                ? json.with(field, text)
                : json.with(field + "Base64", Base64.getEncoder().encodeToString(bytes));
    }
}
