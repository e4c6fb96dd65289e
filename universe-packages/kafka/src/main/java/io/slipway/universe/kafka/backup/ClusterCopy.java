package io.slipway.universe.kafka.backup;

import io.slipway.runtime.time.Clock;
import io.slipway.runtime.time.Retry;
import io.slipway.universe.kafka.access.BrokerConnection;
import io.slipway.universe.kafka.backup.MetadataCopy.Partition;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * Writes all that clients have stored in the cluster into the first node's {@link CopyFolder}. It reads the offsets of
 * consumers before the records, so that none of them lies behind the end of a copied partition. Thread-safe; blocks.
 *
 * @param logs Kafka's data folder on this node
 */
public record ClusterCopy(BrokerConnection broker, Path logs, CopyFolder folder, Clock clock) {
    private static final int TIMEOUT_MS = 60_000;

    /** Topics may be deleted and records expire while they are read. Each attempt continues the one before. */
    private static final Retry ATTEMPTS = Retry.every(Duration.ofSeconds(2)).attempts(3);

    /** Its buffers are small, because it shares the broker's heap. */
    private static final Map<String, Object> READING = Map.of(
            "allow.auto.create.topics",
            false,
            "auto.offset.reset",
            "none",
            "isolation.level",
            "read_committed",
            "max.poll.records",
            64,
            "fetch.max.wait.ms",
            10,
            "fetch.max.bytes",
            1 << 20);

    /** Brings the copy up to date. It is complete only if this returns. */
    public void update() throws IOException {
        synchronized (folder) {
            try {
                ATTEMPTS.call(this::attempt, failure -> folder.hasRoom());
            } catch (KafkaException e) {
                throw new IOException(e.getMessage(), e);
            } finally {
                folder.yieldRoom();
            }
        }
    }

    private boolean attempt() throws IOException {
        try (Admin admin = broker.admin("slipway-backup", TIMEOUT_MS);
                Consumer<byte[], byte[]> consumer = new KafkaConsumer<>(
                        broker.clientSettings("slipway-backup", READING),
                        new ByteArrayDeserializer(),
                        new ByteArrayDeserializer())) {
            Set<String> listed = get(admin.listTopics().names());
            MetadataCopy metadata = MetadataCopy.ofLog(logs.resolve("__cluster_metadata-0"));
            List<Partition> all = metadata.partitions();
            if (!topics(all).containsAll(listed)) {
                throw new IOException("the metadata of this node lacks topics that the cluster has");
            }
            folder.begin(all.stream().map(Partition::folder).collect(Collectors.toSet()));
            PartitionReader reader = new PartitionReader(consumer, clock);
            for (boolean internal : List.of(true, false)) {
                copy(
                        admin,
                        reader,
                        all.stream()
                                .filter(one -> Topic.isInternal(one.name().topic()) == internal)
                                .toList());
            }
            requireSameTopics(all);
            folder.complete(metadata);
            return true;
        }
    }

    /** A consumer knows a topic by its name, and would not notice that it was deleted and created again. */
    private void requireSameTopics(List<Partition> copied) throws IOException {
        Set<Partition> known = Set.copyOf(copied);
        Set<TopicPartition> names = copied.stream().map(Partition::name).collect(Collectors.toSet());
        for (Partition now :
                MetadataCopy.ofLog(logs.resolve("__cluster_metadata-0")).partitions()) {
            if (names.contains(now.name()) && !known.contains(now)) {
                throw new IOException("the topic " + now.name().topic() + " was created again while it was read");
            }
        }
    }

    private void copy(Admin admin, PartitionReader reader, List<Partition> partitions) throws IOException {
        Map<ConfigResource, Config> settings = get(admin.describeConfigs(
                        topics(partitions).stream().map(ClusterCopy::resource).toList())
                .all());
        Map<TopicPartition, OffsetSpec> latest =
                partitions.stream().collect(Collectors.toMap(Partition::name, any -> OffsetSpec.latest()));
        ListOffsetsResult stable = admin.listOffsets(latest, new ListOffsetsOptions(IsolationLevel.READ_COMMITTED));
        ListOffsetsResult ends = admin.listOffsets(latest);
        for (Partition one : partitions) {
            try {
                Config topic =
                        Objects.requireNonNull(settings.get(resource(one.name().topic())));
                reader.update(
                        new PartitionReader.Source(
                                one.name(),
                                get(stable.partitionResult(one.name())).offset(),
                                get(ends.partitionResult(one.name())).offset(),
                                tombstoneMs(topic)),
                        new PartitionFiles(folder.of(one), folder::requireRoom));
            } catch (KafkaException e) {
                throw new IOException("cannot read the partition " + one.name() + ": " + e.getMessage(), e);
            }
        }
    }

    private static OptionalLong tombstoneMs(Config topic) {
        return topic.get("cleanup.policy").value().contains("compact")
                ? OptionalLong.of(
                        Long.parseLong(topic.get("delete.retention.ms").value()))
                : OptionalLong.empty();
    }

    private static Set<String> topics(List<Partition> partitions) {
        return partitions.stream().map(one -> one.name().topic()).collect(Collectors.toSet());
    }

    private static ConfigResource resource(String topic) {
        return new ConfigResource(ConfigResource.Type.TOPIC, topic);
    }

    private static <T> T get(KafkaFuture<T> answer) {
        try {
            return answer.get();
        } catch (ExecutionException e) {
            throw new KafkaException(String.valueOf(e.getCause()), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new KafkaException("interrupted", e);
        }
    }
}
