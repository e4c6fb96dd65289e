package io.slipway.universe.kafka.backup;

import io.slipway.runtime.files.WholeFile;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.metadata.ConfigRecord;
import org.apache.kafka.common.metadata.MetadataRecordType;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.RemoteLogInputStream;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.MetadataProvenance;
import org.apache.kafka.image.TopicImage;
import org.apache.kafka.image.writer.ImageWriterOptions;
import org.apache.kafka.image.writer.RecordListWriter;
import org.apache.kafka.metadata.MetadataRecordSerde;
import org.apache.kafka.metadata.util.BatchFileWriter;
import org.apache.kafka.server.common.ApiMessageAndVersion;

/**
 * The metadata that does not depend on the nodes: topics, settings, users, rules and quotas. It comes from the node's
 * own metadata log, because no request returns the users' passwords.
 *
 * @param records as Kafka replays them
 */
record MetadataCopy(List<ApiMessageAndVersion> records) {
    private static final Set<MetadataRecordType> BRACKETS = Set.of(
            MetadataRecordType.BEGIN_TRANSACTION_RECORD,
            MetadataRecordType.END_TRANSACTION_RECORD,
            MetadataRecordType.ABORT_TRANSACTION_RECORD);
    private static final Set<MetadataRecordType> OF_CLIENTS = Set.of(
            MetadataRecordType.USER_SCRAM_CREDENTIAL_RECORD,
            MetadataRecordType.ACCESS_CONTROL_ENTRY_RECORD,
            MetadataRecordType.CLIENT_QUOTA_RECORD,
            MetadataRecordType.PRODUCER_IDS_RECORD);

    /** Replays the newest snapshot in the folder of a metadata log, and the records after it. */
    static MetadataCopy ofLog(Path folder) throws IOException {
        MetadataDelta delta = new MetadataDelta.Builder().build();
        Consumer<ApiMessageAndVersion> replay = record -> {
            if (!BRACKETS.contains(type(record))) {
                delta.replay(record.message());
            }
        };
        List<Path> segments = files(folder, ".log");
        List<Path> snapshots = files(folder, ".checkpoint");
        long from = 0;
        if (!snapshots.isEmpty()) {
            Path newest = snapshots.get(snapshots.size() - 1);
            read(newest, 0, replay);
            from = Long.parseLong(newest.getFileName().toString().substring(0, 20));
        }
        for (Path segment : segments) {
            read(segment, from, replay);
        }
        MetadataImage image = delta.apply(MetadataProvenance.EMPTY);
        RecordListWriter all = new RecordListWriter();
        image.write(all, new ImageWriterOptions.Builder(image).build());
        TopicImage transactions = image.topics().getTopic(Topic.TRANSACTION_STATE_TOPIC_NAME);
        return new MetadataCopy(all.records().stream()
                .filter(one -> one.message() instanceof PartitionRecord partition
                        ? transactions == null || !partition.topicId().equals(transactions.id())
                        : isKept(one))
                .toList());
    }

    /** The copy has no open transactions, and so no state of them. Throttles and the minimum name or count nodes. */
    private static boolean isKept(ApiMessageAndVersion record) {
        ApiMessage message = record.message();
        if (message instanceof TopicRecord topic) {
            return !topic.name().equals(Topic.TRANSACTION_STATE_TOPIC_NAME);
        }
        if (message instanceof ConfigRecord setting) {
            return setting.resourceType() == ConfigResource.Type.BROKER.id()
                    ? setting.resourceName().isEmpty() && !setting.name().equals("min.insync.replicas")
                    : !setting.resourceName().equals(Topic.TRANSACTION_STATE_TOPIC_NAME)
                            && !setting.name().endsWith(".replication.throttled.replicas");
        }
        return OF_CLIENTS.contains(type(record));
    }

    private static MetadataRecordType type(ApiMessageAndVersion record) {
        return MetadataRecordType.fromId(record.message().apiKey());
    }

    private static List<Path> files(Path folder, String ending) throws IOException {
        try (Stream<Path> all = Files.list(folder)) {
            return all.filter(file -> file.toString().endsWith(ending)).sorted().toList();
        }
    }

    /** Reads the complete batches. Kafka may be writing the last one. */
    private static void read(Path file, long from, Consumer<ApiMessageAndVersion> reader) throws IOException {
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
            RemoteLogInputStream log = new RemoteLogInputStream(in);
            for (RecordBatch batch = log.nextBatch(); batch != null; batch = log.nextBatch()) {
                if (!batch.isControlBatch() && batch.lastOffset() >= from) {
                    batch.ensureValid();
                    for (Record record : batch) {
                        ByteBuffer value = record.value();
                        reader.accept(
                                MetadataRecordSerde.INSTANCE.read(new ByteBufferAccessor(value), value.remaining()));
                    }
                }
            }
        }
    }

    static MetadataCopy ofFile(Path file) throws IOException {
        List<ApiMessageAndVersion> records = new ArrayList<>();
        read(file, 0, records::add);
        return new MetadataCopy(records);
    }

    void write(Path file) throws IOException {
        Path part = file.resolveSibling(file.getFileName() + WholeFile.UNFINISHED);
        Files.deleteIfExists(part);
        try (BatchFileWriter writer = BatchFileWriter.open(part)) {
            writer.append(records);
        }
        WholeFile.commit(part, file);
    }

    <T> List<T> all(Class<T> type) {
        return records.stream()
                .map(ApiMessageAndVersion::message)
                .filter(type::isInstance)
                .map(type::cast)
                .toList();
    }

    /** Returns the partitions with the names of their topics. */
    List<Partition> partitions() {
        Map<Uuid, String> names =
                all(TopicRecord.class).stream().collect(Collectors.toMap(TopicRecord::topicId, TopicRecord::name));
        return all(PartitionRecord.class).stream()
                .map(one -> new Partition(
                        one.topicId(),
                        new TopicPartition(Objects.requireNonNull(names.get(one.topicId())), one.partitionId())))
                .toList();
    }

    /** A partition. A later topic of the same name has another id. */
    record Partition(Uuid topicId, TopicPartition name) {
        /** Its folder in a copy. */
        String folder() {
            return topicId + "-" + name.partition();
        }
    }
}
