package io.slipway.pipeline.timeseries.ingest.kafka;

import io.slipway.pipeline.timeseries.storage.cassandra.WatchTables;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A sink's offsets beside its points, written before they are committed to Kafka. A keyspace whose offsets are behind
 * Kafka's was restored from an older backup, and lacks the points between. Throws {@code StoreException}s. Not
 * thread-safe.
 */
final class StoredOffsets {
    /** Begins the metadata of a committed offset that the keyspace has had. One that a user has reset lacks it. */
    static final String MARK = "stored ";

    /** A backup saves one table after the other, so only offsets of at least this age are sure to have their points. */
    private static final long SETTLED_MS = Duration.ofMinutes(5).toMillis();

    private static final Logger LOG = LoggerFactory.getLogger(StoredOffsets.class);

    private record Written(long offset, long atMs) {}

    private final WatchTables tables;
    private final InstantSource clock;
    private final String latest;
    private final String settled;
    private final Map<Integer, Written> settling = new HashMap<>();

    StoredOffsets(WatchTables tables, String group, String topic, InstantSource clock) {
        this.tables = tables;
        this.clock = clock;
        latest = "latest:" + topic + ":" + group;
        settled = "settled:" + topic + ":" + group;
    }

    void write(Map<TopicPartition, OffsetAndMetadata> offsets) {
        long now = clock.millis();
        Map<Integer, Long> newest = new HashMap<>();
        Map<Integer, Long> old = new HashMap<>();
        offsets.forEach((partition, offset) -> {
            newest.put(partition.partition(), offset.offset());
            Written written = settling.computeIfAbsent(partition.partition(), any -> new Written(offset.offset(), now));
            if (now - written.atMs() >= SETTLED_MS) {
                old.put(partition.partition(), written.offset());
                settling.put(partition.partition(), new Written(offset.offset(), now));
            }
        });
        tables.saveOffsets(settled, old);
        tables.saveOffsets(latest, newest);
    }

    /** Places the consumer, further back if the keyspace lacks messages. Returns the committed offsets that count. */
    Map<TopicPartition, OffsetAndMetadata> resume(Consumer<?, ?> consumer, Set<TopicPartition> assigned) {
        Map<TopicPartition, OffsetAndMetadata> committed = consumer.committed(assigned, Duration.ofSeconds(10));
        Map<TopicPartition, Long> beginnings = consumer.beginningOffsets(assigned, Duration.ofSeconds(10));
        Map<Integer, Long> stored = tables.offsets(latest);
        Map<Integer, Long> sure = tables.offsets(settled);
        Map<TopicPartition, OffsetAndMetadata> start = new HashMap<>();
        Map<Integer, Long> first = new HashMap<>();
        for (TopicPartition partition : assigned) {
            OffsetAndMetadata offset = committed.get(partition);
            long own = stored.getOrDefault(partition.partition(), Long.MAX_VALUE);
            if (offset == null) {
                // Kafka also forgets the offsets of an idle group. Before the beginning, the sink notices its loss.
                long from = Math.min(own, beginnings.getOrDefault(partition, 0L));
                consumer.seek(partition, from);
                first.put(partition.partition(), from);
            } else if (!offset.metadata().startsWith(MARK) || own == Long.MAX_VALUE) {
                first.put(partition.partition(), offset.offset());
            } else if (own < offset.offset()) {
                long from = Math.min(own, sure.getOrDefault(partition.partition(), own));
                LOG.warn("the keyspace is older than the offset of {}, which is read again from {}", partition, from);
                consumer.seek(partition, from);
                offset = new OffsetAndMetadata(from, offset.metadata());
            }
            settling.remove(partition.partition());
            if (offset != null) {
                start.put(partition, offset);
            }
        }
        tables.saveOffsets(settled, first);
        tables.saveOffsets(latest, first);
        return start;
    }
}
