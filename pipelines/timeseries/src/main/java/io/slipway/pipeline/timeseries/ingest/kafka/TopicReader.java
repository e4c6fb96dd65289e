package io.slipway.pipeline.timeseries.ingest.kafka;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.jspecify.annotations.Nullable;

/**
 * Looks at the topics of a pipeline, or deletes them, without joining a group or creating anything. Throws
 * {@link KafkaUnavailableException}s. Must be closed. Not thread-safe.
 */
public final class TopicReader implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int MAX_POLLS = 100;

    private final TopicAddress address;
    private final Admin admin;
    private @Nullable KafkaConsumer<byte[], byte[]> consumer;

    /** Messages of the topic with this id: one span for each partition, in their order. */
    public record Contents(String topicId, List<Span> spans) {}

    public TopicReader(TopicAddress address) {
        this.address = address;
        try {
            admin = Admin.create(settings());
        } catch (KafkaException e) {
            throw failure(e);
        }
    }

    /** The messages that a group has not committed, also those that Kafka has deleted. */
    public List<Span> unread(String group) {
        List<Span> all = contents(address.topic()).map(Contents::spans).orElse(List.of());
        Map<TopicPartition, OffsetAndMetadata> committed = find(admin.listConsumerGroupOffsets(group)
                        .partitionsToOffsetAndMetadata())
                .orElse(Map.of());
        List<Span> unread = new ArrayList<>();
        for (Span span : all) {
            OffsetAndMetadata done = committed.get(new TopicPartition(address.topic(), span.partition()));
            unread.add(done == null ? span : new Span(span.partition(), done.offset(), span.until()));
        }
        return unread;
    }

    /** The number of members of a group that have partitions of the topic. Pipelines can share a group. */
    public long readers(String group) {
        return find(admin.describeConsumerGroups(List.of(group)).all()).orElse(Map.of()).values().stream()
                .flatMap(found -> found.members().stream())
                .filter(member -> member.assignment().topicPartitions().stream()
                        .anyMatch(partition -> partition.topic().equals(address.topic())))
                .count();
    }

    /** The other consumer groups that have read one of the two topics. */
    public List<String> otherReaders(String group) {
        return find(admin.listGroups(ListGroupsOptions.forConsumerGroups()).all()).orElse(List.of()).stream()
                .map(GroupListing::groupId)
                .filter(other -> !other.equals(group))
                .filter(other -> find(admin.listConsumerGroupOffsets(other).partitionsToOffsetAndMetadata())
                        .orElse(Map.of())
                        .keySet()
                        .stream()
                        .anyMatch(partition -> address.topics().contains(partition.topic())))
                .sorted()
                .toList();
    }

    /** The topics that exist, each with the number of its messages, in words. */
    public List<String> sizes() {
        return address.topics().stream()
                .flatMap(topic -> contents(topic).stream()
                        .map(found ->
                                found.spans().stream().mapToLong(Span::size).sum())
                        .map(size -> String.format(Locale.ROOT, "the topic %s with %,d messages", topic, size)))
                .toList();
    }

    /** Deletes both topics. */
    public void delete() {
        address.topics()
                .forEach(topic -> find(admin.deleteTopics(List.of(topic)).all().thenApply(done -> topic)));
    }

    TopicAddress address() {
        return address;
    }

    /** Empty if there is no such topic. */
    Optional<Contents> contents(String topic) {
        return find(admin.describeTopics(List.of(topic)).allTopicNames())
                .map(all -> all.get(topic))
                .map(found -> {
                    List<Long> starts = offsets(found, OffsetSpec.earliest());
                    List<Long> ends = offsets(found, OffsetSpec.latest());
                    return new Contents(
                            found.topicId().toString(),
                            IntStream.range(0, ends.size())
                                    .mapToObj(number -> new Span(number, starts.get(number), ends.get(number)))
                                    .toList());
                });
    }

    /** Not by the consumer, which logs a warning for each partition that it does not read. */
    private List<Long> offsets(TopicDescription topic, OffsetSpec which) {
        List<TopicPartition> partitions = IntStream.range(0, topic.partitions().size())
                .mapToObj(number -> new TopicPartition(topic.name(), number))
                .toList();
        var answers = admin.listOffsets(partitions.stream().collect(Collectors.toMap(one -> one, one -> which)));
        return partitions.stream()
                .map(one -> find(answers.partitionResult(one))
                        .orElseThrow(() -> failure(new KafkaException("there is no partition " + one)))
                        .offset())
                .toList();
    }

    /** The first messages of a span, as many as one fetch has. Empty only if the span has none. */
    List<ConsumerRecord<byte[], byte[]>> read(String topic, Span span) {
        if (span.size() == 0) {
            return List.of();
        }
        var partition = new TopicPartition(topic, span.partition());
        try {
            consumer().assign(List.of(partition));
            consumer().seek(partition, span.from());
            for (int polls = 0; polls < MAX_POLLS; polls++) {
                var messages = consumer().poll(TIMEOUT.dividedBy(MAX_POLLS)).records(partition);
                if (!messages.isEmpty() || consumer().position(partition) >= span.until()) {
                    return messages.stream()
                            .filter(message -> message.offset() < span.until())
                            .toList();
                }
            }
        } catch (KafkaException e) {
            throw failure(e);
        }
        throw failure(new KafkaException(partition + " does not answer within " + TIMEOUT.toSeconds() + " s"));
    }

    private KafkaConsumer<byte[], byte[]> consumer() {
        if (consumer == null) {
            Map<String, Object> config = settings();
            config.remove(ConsumerConfig.GROUP_ID_CONFIG);
            config.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);
            config.put(ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, false);
            config.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest");
            config.put(ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, 10);
            config.put(ConsumerConfig.MAX_PARTITION_FETCH_BYTES_CONFIG, 64 * 1024);
            consumer = new KafkaConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        }
        return consumer;
    }

    private Map<String, Object> settings() {
        Map<String, Object> config = address.clientSettings();
        config.put(ConsumerConfig.REQUEST_TIMEOUT_MS_CONFIG, (int) TIMEOUT.toMillis() / 2);
        config.put(ConsumerConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, (int) TIMEOUT.toMillis());
        return config;
    }

    /** Empty if the topic or group does not exist. */
    private <T> Optional<T> find(Future<T> answer) {
        try {
            return Optional.of(answer.get());
        } catch (ExecutionException e) {
            if (e.getCause() instanceof UnknownTopicOrPartitionException
                    || e.getCause() instanceof GroupIdNotFoundException) {
                return Optional.empty();
            }
            throw failure(Objects.requireNonNullElse(e.getCause(), e));
        } catch (InterruptedException e) {
            throw KafkaUnavailableException.interrupted(e);
        }
    }

    private KafkaUnavailableException failure(Throwable cause) {
        return KafkaUnavailableException.of("cannot read from Kafka at " + address.servers(), cause);
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
        if (consumer != null) {
            consumer.close(CloseOptions.timeout(Duration.ofSeconds(1)));
        }
    }
}
