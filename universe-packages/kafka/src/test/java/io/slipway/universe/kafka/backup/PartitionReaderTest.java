package io.slipway.universe.kafka.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.runtime.time.Clock;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PartitionReaderTest {
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);

    @TempDir
    Path folder;

    /** The committed records of the partition: their times by their offsets. */
    private final TreeMap<Long, Long> log = new TreeMap<>();

    private final List<Long> read = new ArrayList<>();
    private long start;
    private OptionalLong tombstoneMs = OptionalLong.empty();

    /** Gives one record at a time, and moves over gaps as over aborted transactions. */
    private final class Broker extends MockConsumer<byte[], byte[]> {
        private final long end;

        Broker(long end) {
            super("none");
            this.end = end;
            updateBeginningOffsets(Map.of(PARTITION, start));
            updateEndOffsets(Map.of(PARTITION, end));
        }

        @Override
        public synchronized ConsumerRecords<byte[], byte[]> poll(Duration limit) {
            Map.Entry<Long, Long> next = log.ceilingEntry(position(PARTITION));
            seek(PARTITION, next == null ? end : next.getKey() + 1);
            if (next == null) {
                return ConsumerRecords.empty();
            }
            read.add(next.getKey());
            ConsumerRecord<byte[], byte[]> record = new ConsumerRecord<>(
                    "t",
                    0,
                    next.getKey(),
                    next.getValue(),
                    TimestampType.CREATE_TIME,
                    1,
                    1,
                    new byte[1],
                    new byte[1],
                    new RecordHeaders(),
                    Optional.of(4));
            return new ConsumerRecords<>(Map.of(PARTITION, List.of(record)), Map.of());
        }
    }

    private void add(long time, long... offsets) {
        for (long offset : offsets) {
            log.put(offset, time);
        }
    }

    private PartitionFiles files() throws IOException {
        return new PartitionFiles(folder, () -> {});
    }

    private void update(long stable, long end) throws IOException {
        read.clear();
        new PartitionReader(new Broker(end), Clock.system())
                .update(new PartitionReader.Source(PARTITION, stable, end, tombstoneMs), files());
    }

    private List<RecordBatch> batches() throws IOException {
        List<RecordBatch> all = new ArrayList<>();
        for (Path segment : files().segments()) {
            MemoryRecords.readableRecords(ByteBuffer.wrap(Files.readAllBytes(segment)))
                    .batches()
                    .forEach(all::add);
        }
        all.forEach(RecordBatch::ensureValid);
        return all;
    }

    private Map<Long, Long> copied() throws IOException {
        Map<Long, Long> all = new TreeMap<>();
        batches()
                .forEach(batch -> batch.forEach(one ->
                        assertThat(all.put(one.offset(), one.timestamp())).isNull()));
        return all;
    }

    @Test
    void recordsKeepTheirOffsetsAndOnlyNewOnesAreReadAgain() throws IOException {
        add(100, 2, 3, 7);
        update(9, 9);
        add(200, 10, 12);
        update(13, 13);

        assertThat(read).containsExactly(7L, 10L, 12L);
        assertThat(copied()).isEqualTo(log);
        assertThat(files().segments())
                .as("a consumer at 0 is in range")
                .containsExactly(folder.resolve("0".repeat(20) + ".log"));
        update(13, 13);
        assertThat(read).isEmpty();
    }

    @Test
    void aRestoredLogEndsBehindOpenTransactionsHoweverOftenItIsLoaded() throws IOException {
        add(100, 0, 5);
        update(3, 8);
        for (int attempt = 0; attempt < 2; attempt++) {
            PartitionFiles files = files();
            files.extendTo(files.reach().end());
            files.save(files.reach());
        }

        assertThat(copied()).containsOnlyKeys(0L);
        assertThat(batches()).map(RecordBatch::nextOffset).containsExactly(1L, 8L);
    }

    @Test
    void aPartitionThatHasLostItsRecordsIsReadAnew() throws IOException {
        add(100, 0, 1);
        update(2, 2);
        add(200, 0, 1, 2);
        update(3, 3);
        assertThat(copied()).isEqualTo(log);

        log.clear();
        add(300, 0);
        update(1, 1);
        assertThat(copied()).isEqualTo(log);
    }

    @Test
    void expiredRecordsGoAndDistantOffsetsGetSegmentsOfTheirOwn() throws IOException {
        add(100, 0, 1L << 33, 1L << 34);
        update((1L << 34) + 1, (1L << 34) + 1);
        assertThat(files().segments()).hasSize(3);

        start = 1L << 33;
        log.remove(0L);
        update((1L << 34) + 1, (1L << 34) + 1);
        assertThat(copied()).isEqualTo(log);
        assertThat(files().reach().start()).isEqualTo(start);
    }

    @Test
    void aCompactedLogIsReadToItsPresentEndAndAnewIfATombstoneMayBeGone() throws IOException {
        tombstoneMs = OptionalLong.of(Duration.ofDays(1).toMillis());
        add(100, 0, 1, 6);
        update(2, 7);
        assertThat(copied()).isEqualTo(log);

        PartitionFiles files = files();
        files.save(new PartitionFiles.Reach(0, 2, 7, 0, files.bytes()));
        log.remove(0L);
        add(200, 8);
        update(9, 9);
        assertThat(copied()).isEqualTo(log);
    }

    @Test
    void whatAnInterruptedRunHasWrittenIsDropped() throws IOException {
        add(100, 0);
        update(1, 1);
        Files.writeString(files().segments().get(0), "half a batch", StandardOpenOption.APPEND);
        add(200, 1);
        PartitionFiles full = new PartitionFiles(folder, () -> {
            throw new IllegalStateException("no room");
        });
        assertThatThrownBy(() -> new PartitionReader(new Broker(2), Clock.system())
                        .update(new PartitionReader.Source(PARTITION, 2, 2, tombstoneMs), full))
                .hasMessage("no room");

        update(2, 2);
        assertThat(copied()).isEqualTo(log);
    }
}
