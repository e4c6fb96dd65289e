package io.slipway.pipeline.timeseries.ingest.kafka;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.TopicExistsException;

/** Creates the topics and measures the lag of a group. Must be closed. Thread-safe. */
public final class Topics implements AutoCloseable {
    private static final int TIMEOUT_MS = 10_000;

    private final TopicAddress address;
    private final Admin admin;

    /** @throws KafkaUnavailableException if none of the servers' names can be resolved */
    public Topics(TopicAddress address) {
        this.address = address;
        try {
            Map<String, Object> config = address.clientSettings();
            config.put(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, TIMEOUT_MS / 2);
            config.put(AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, TIMEOUT_MS);
            admin = Admin.create(config);
        } catch (org.apache.kafka.common.KafkaException e) {
            throw KafkaUnavailableException.of("cannot connect to Kafka at " + address.servers(), rootOf(e));
        }
    }

    /**
     * Creates missing topics and waits until the leaders of all partitions serve. Before that, a leader may refuse a
     * producer's first batch and accept its second, and then refuses the first forever.
     *
     * @throws KafkaUnavailableException if Kafka cannot be reached or refuses
     */
    public void create() {
        for (String topic : address.topics()) {
            Optional<Short> replicas =
                    address.replicas() == 0 ? Optional.empty() : Optional.of((short) address.replicas());
            var newTopic = new NewTopic(topic, Optional.of(address.partitions()), replicas);
            try {
                awaitLeaders(topic, create(newTopic));
            } catch (ExecutionException e) {
                throw KafkaUnavailableException.of(
                        "cannot create topic " + topic + " at " + address.servers(),
                        Objects.requireNonNullElse(e.getCause(), e));
            } catch (TimeoutException e) {
                throw KafkaUnavailableException.of("cannot connect to Kafka at " + address.servers(), e);
            } catch (InterruptedException e) {
                throw KafkaUnavailableException.interrupted(e);
            }
        }
    }

    /** Returns the number of partitions, also if the topic already exists. */
    private int create(NewTopic topic) throws ExecutionException, InterruptedException, TimeoutException {
        try {
            admin.createTopics(List.of(topic)).all().get(2L * TIMEOUT_MS, TimeUnit.MILLISECONDS);
            return address.partitions();
        } catch (ExecutionException e) {
            if (!(e.getCause() instanceof TopicExistsException)) {
                throw e;
            }
            return admin.describeTopics(List.of(topic.name()))
                    .topicNameValues()
                    .values()
                    .iterator()
                    .next()
                    .get(TIMEOUT_MS, TimeUnit.MILLISECONDS)
                    .partitions()
                    .size();
        }
    }

    /** Only a serving leader returns its last offset. */
    private void awaitLeaders(String topic, int partitions)
            throws ExecutionException, InterruptedException, TimeoutException {
        Map<TopicPartition, OffsetSpec> last = IntStream.range(0, partitions)
                .boxed()
                .collect(Collectors.toMap(number -> new TopicPartition(topic, number), number -> OffsetSpec.latest()));
        admin.listOffsets(last).all().get(2L * TIMEOUT_MS, TimeUnit.MILLISECONDS);
    }

    /** The number of messages that {@code group} has not committed, or -1 if Kafka does not respond in time. */
    public long lag(String group, Duration timeout) {
        try {
            TopicDescription topic = admin.describeTopics(List.of(address.topic()))
                    .allTopicNames()
                    .get(timeout.toMillis(), TimeUnit.MILLISECONDS)
                    .get(address.topic());
            if (topic == null) {
                return -1;
            }
            var latest = new HashMap<TopicPartition, OffsetSpec>();
            var earliest = new HashMap<TopicPartition, OffsetSpec>();
            for (TopicPartitionInfo partition : topic.partitions()) {
                latest.put(new TopicPartition(address.topic(), partition.partition()), OffsetSpec.latest());
                earliest.put(new TopicPartition(address.topic(), partition.partition()), OffsetSpec.earliest());
            }
            var ends = admin.listOffsets(latest).all();
            var starts = admin.listOffsets(earliest).all();
            Map<TopicPartition, OffsetAndMetadata> committed = admin.listConsumerGroupOffsets(group)
                    .partitionsToOffsetAndMetadata()
                    .get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            long lag = 0;
            Map<TopicPartition, ListOffsetsResult.ListOffsetsResultInfo> from =
                    starts.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            for (var end : ends.get(timeout.toMillis(), TimeUnit.MILLISECONDS).entrySet()) {
                OffsetAndMetadata done = committed.get(end.getKey());
                long start = Objects.requireNonNull(from.get(end.getKey())).offset();
                lag += end.getValue().offset() - (done == null ? start : Math.max(start, done.offset()));
            }
            return lag;
        } catch (ExecutionException | TimeoutException e) {
            return -1;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return -1;
        }
    }

    @Override
    public void close() {
        admin.close(Duration.ofSeconds(1));
    }

    private static Throwable rootOf(Throwable error) {
        Throwable root = error;
        while (root.getCause() != null && !(root instanceof ConfigException)) {
            root = root.getCause();
        }
        return root;
    }
}
