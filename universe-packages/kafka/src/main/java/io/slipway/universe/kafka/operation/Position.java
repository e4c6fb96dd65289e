package io.slipway.universe.kafka.operation;

import io.slipway.client.Kafka;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * Where a consumer group is in a partition.
 *
 * @param start the offset of the oldest record
 * @param end the offset that the next record gets
 */
record Position(TopicPartition partition, long start, long end, OptionalLong committed) {
    /** Sorted by topic and partition. */
    static List<Position> read(
            Admin admin, Collection<TopicPartition> of, Map<TopicPartition, OffsetAndMetadata> committed)
            throws InterruptedException {
        List<TopicPartition> partitions = of.stream()
                .sorted(Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition))
                .toList();
        Map<TopicPartition, Long> starts = ConsumerLag.offsets(admin, partitions, OffsetSpec.earliest());
        Map<TopicPartition, Long> ends = ConsumerLag.offsets(admin, partitions, OffsetSpec.latest());
        return partitions.stream()
                .map(one -> new Position(
                        one,
                        starts.getOrDefault(one, 0L),
                        ends.getOrDefault(one, 0L),
                        Stream.ofNullable(committed.get(one))
                                .mapToLong(OffsetAndMetadata::offset)
                                .findFirst()))
                .toList();
    }

    /** The offset that the group reads next; before its first commit, the oldest. */
    long next() {
        return nearest(committed.orElse(start));
    }

    long lag() {
        return end - next();
    }

    /** The existing offset that is closest to this one. */
    long nearest(long offset) {
        return Math.max(start, Math.min(end, offset));
    }

    Kafka.Range range() {
        return new Kafka.Range(partition.topic(), partition.partition(), start, end);
    }

    Kafka.Position response() {
        return new Kafka.Position(range(), committed.stream().boxed().findFirst(), lag());
    }
}
