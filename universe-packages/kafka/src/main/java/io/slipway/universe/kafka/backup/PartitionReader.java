package io.slipway.universe.kafka.backup;

import io.slipway.runtime.time.Clock;
import io.slipway.universe.kafka.backup.PartitionFiles.Reach;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * Brings the copy of a partition up to date, and reads only what it lacks. Not thread-safe.
 *
 * @param consumer reads committed records, and resets no offsets
 */
record PartitionReader(Consumer<byte[], byte[]> consumer, Clock clock) {
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration STALL = Duration.ofMinutes(1);
    private static final long SMALL_BYTES = 1 << 20;

    /**
     * A partition as the cluster has it.
     *
     * @param stable where its first open transaction begins, or else its end
     * @param tombstoneMs how long it keeps a tombstone; empty unless it is compacted
     */
    record Source(TopicPartition partition, long stable, long end, OptionalLong tombstoneMs) {}

    void update(Source source, PartitionFiles files) throws IOException {
        long now = clock.now().toEpochMilli();
        long start = consumer.beginningOffsets(List.of(source.partition())).getOrDefault(source.partition(), 0L);
        Reach old = files.reach();
        boolean kept = start >= old.start()
                && start < files.next()
                && source.stable() >= files.next()
                && (source.stable() == old.stable() || (!isOutdated(source, files, now) && read(source, files, true)));
        if (!kept) {
            files.clear(start);
            read(source, files, false);
        }
        files.flush();
        files.dropBefore(start);
        files.save(new Reach(
                start,
                source.stable(),
                Math.max(source.end(), files.next()),
                now,
                kept ? old.fullBytes() : files.bytes()));
    }

    /** The copy is not compacted. It would keep a key whose tombstone has come and gone, and would grow for ever. */
    private static boolean isOutdated(Source source, PartitionFiles files, long now) throws IOException {
        return source.tombstoneMs().isPresent()
                && (Math.abs(now - files.reach().readMs())
                                > source.tombstoneMs().getAsLong() / 2
                        || files.bytes() > 2 * files.reach().fullBytes() + SMALL_BYTES);
    }

    /**
     * Appends the records that follow the copy.
     *
     * @param compare whether it begins with the last record of the copy
     * @return false if the partition has another record in the place of that one
     */
    private boolean read(Source source, PartitionFiles files, boolean compare) throws IOException {
        TopicPartition partition = source.partition();
        boolean compacted = source.tombstoneMs().isPresent();
        boolean matched = !compare;
        long position = compare ? files.next() - 1 : files.next();
        if (position >= source.stable()) {
            return matched;
        }
        consumer.assign(List.of(partition));
        consumer.seek(partition, position);
        long moved = clock.nanoTime();
        // Compaction may have replaced a record by one behind the listed end, so such a log is read to its present end.
        while (position < source.stable()
                || (compacted && consumer.currentLag(partition).orElse(1) > 0)) {
            for (ConsumerRecord<byte[], byte[]> record : consumer.poll(POLL)) {
                if (!matched) {
                    if (!files.endsWith(record)) {
                        return false;
                    }
                    matched = true;
                } else if (compacted || record.offset() < source.stable()) {
                    files.append(record);
                }
            }
            if (consumer.position(partition) > position) {
                position = consumer.position(partition);
                moved = clock.nanoTime();
            } else if (clock.nanoTime() - moved > STALL.toNanos()) {
                throw new IOException("the partition " + partition + " gives no records at the offset " + position);
            }
        }
        return matched;
    }
}
