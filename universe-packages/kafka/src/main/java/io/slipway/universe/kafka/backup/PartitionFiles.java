package io.slipway.universe.kafka.backup;

import io.slipway.client.json.Json;
import io.slipway.runtime.files.WholeFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.jspecify.annotations.Nullable;

/**
 * The copy of one partition: segments in Kafka's format, in which each record has its original offset. Batches have no
 * producer and the leader epoch 0. What was written after the last {@link #save} is dropped when the folder is opened.
 * Not thread-safe.
 */
final class PartitionFiles {
    private static final String STATE = "state.json";
    private static final long SEGMENT_BYTES = 64L << 20;
    private static final int BATCH_BYTES = 256 << 10;

    /** A segment's index has the distances from its first offset in 31 bits. */
    private static final long SEGMENT_OFFSETS = 1L << 30;

    /** Every client can read it, without a further library. */
    private static final Compression GZIP = Compression.gzip().level(1).build();

    private final Path folder;
    private final Runnable beforeWrite;
    private Reach reach;

    /** The offset after the last record, or the first one of the partition. */
    private long next;

    /** Identifies the last record. */
    private String stamp;

    /** The name and the length of the last segment. */
    private long base;

    private long length;
    private @Nullable MemoryRecordsBuilder batch;
    private long batchTime;

    /**
     * What the copy knows about the partition.
     *
     * @param start its first offset
     * @param stable all committed records before this offset are in the copy; -1 while it is read
     * @param end the offset of the next record, which is behind those of open transactions
     * @param readMs when it was last read
     * @param fullBytes the size of the copy after it was read from the start
     */
    record Reach(long start, long stable, long end, long readMs, long fullBytes) {}

    /** @param beforeWrite throws if there is no room */
    PartitionFiles(Path folder, Runnable beforeWrite) throws IOException {
        this.folder = Files.createDirectories(folder);
        this.beforeWrite = beforeWrite;
        Json state = exists(folder) ? Json.parse(Files.readAllBytes(folder.resolve(STATE))) : Json.object();
        reach = new Reach(
                state.get("start").number(0),
                state.get("stable").number(-1),
                state.get("end").number(0),
                state.get("readMs").number(0),
                state.get("fullBytes").number(0));
        next = state.get("next").number(0);
        stamp = state.get("stamp").text("");
        base = state.get("base").number(0);
        length = state.get("length").number(0);
        for (Path segment : segments()) {
            if (!exists(folder) || baseOf(segment) > base) {
                Files.delete(segment);
            }
        }
        try (FileChannel last = last()) {
            last.truncate(length);
        }
    }

    static boolean exists(Path folder) {
        return Files.exists(folder.resolve(STATE));
    }

    Reach reach() {
        return reach;
    }

    long next() {
        return next;
    }

    /** Whether this is the last record of the copy, and not another one that has got its offset. */
    boolean endsWith(ConsumerRecord<?, ?> record) {
        return stamp.equals(stamp(record));
    }

    private static String stamp(ConsumerRecord<?, ?> record) {
        return record.offset() + " " + record.leaderEpoch().orElse(-1) + " " + record.timestamp();
    }

    /** Returns the files, oldest first. */
    List<Path> segments() throws IOException {
        try (Stream<Path> all = Files.list(folder)) {
            return all.filter(file -> file.toString().endsWith(".log")).sorted().toList();
        }
    }

    long bytes() throws IOException {
        return segments().stream().mapToLong(file -> file.toFile().length()).sum();
    }

    private static long baseOf(Path segment) {
        return Long.parseLong(segment.getFileName().toString().replace(".log", ""));
    }

    private FileChannel last() throws IOException {
        Path file = folder.resolve(String.format(Locale.ROOT, "%020d.log", base));
        return FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }

    /** Deletes all records, and begins at this offset. */
    void clear(long start) throws IOException {
        Files.deleteIfExists(folder.resolve(STATE));
        for (Path segment : segments()) {
            Files.delete(segment);
        }
        batch = null;
        next = start;
        base = start;
        length = 0;
        stamp = "";
        reach = new Reach(start, -1, start, 0, 0);
    }

    /** Deletes the segments that have only records before this offset. */
    void dropBefore(long start) throws IOException {
        List<Path> all = segments();
        for (int i = 0; i + 1 < all.size() && baseOf(all.get(i + 1)) <= start; i++) {
            Files.delete(all.get(i));
        }
    }

    void append(ConsumerRecord<byte[], byte[]> record) throws IOException {
        if (batch != null && !fits(batch, record)) {
            flush();
        }
        if (batch == null) {
            rollFor(record.offset());
            boolean appended = record.timestampType() == TimestampType.LOG_APPEND_TIME;
            batch = MemoryRecords.builder(
                    ByteBuffer.allocate(4096),
                    RecordBatch.MAGIC_VALUE_V2,
                    GZIP,
                    appended ? TimestampType.LOG_APPEND_TIME : TimestampType.CREATE_TIME,
                    record.offset(),
                    appended ? record.timestamp() : RecordBatch.NO_TIMESTAMP,
                    0);
            batchTime = time(record);
        }
        batch.appendWithOffset(
                record.offset(),
                record.timestamp(),
                record.key(),
                record.value(),
                record.headers().toArray());
        next = record.offset() + 1;
        stamp = stamp(record);
    }

    /** A time that the broker has set belongs to a whole batch. */
    private static long time(ConsumerRecord<?, ?> record) {
        return record.timestampType() == TimestampType.LOG_APPEND_TIME ? record.timestamp() : Long.MIN_VALUE;
    }

    private boolean fits(MemoryRecordsBuilder open, ConsumerRecord<byte[], byte[]> record) {
        int size = Math.max(0, record.serializedKeySize()) + Math.max(0, record.serializedValueSize());
        return open.uncompressedBytesWritten() + size < BATCH_BYTES
                && time(record) == batchTime
                && record.offset() - base <= SEGMENT_OFFSETS;
    }

    /**
     * Makes the log end at this offset, although its last records are missing. It adds an empty batch, as Kafka's
     * cleaner leaves one, over which consumers reach the end.
     */
    void extendTo(long end) throws IOException {
        if (end > next) {
            rollFor(end - 1);
            ByteBuffer empty = ByteBuffer.allocate(DefaultRecordBatch.RECORD_BATCH_OVERHEAD);
            DefaultRecordBatch.writeEmptyHeader(
                    empty,
                    RecordBatch.MAGIC_VALUE_V2,
                    RecordBatch.NO_PRODUCER_ID,
                    RecordBatch.NO_PRODUCER_EPOCH,
                    RecordBatch.NO_SEQUENCE,
                    end - 1,
                    end - 1,
                    0,
                    TimestampType.CREATE_TIME,
                    RecordBatch.NO_TIMESTAMP,
                    false,
                    false);
            write(empty.flip());
            next = end;
        }
    }

    /** The first segment keeps its name, also if it is empty: a consumer before it would be out of range. */
    private void rollFor(long offset) throws IOException {
        if (length >= SEGMENT_BYTES || offset - base > SEGMENT_OFFSETS) {
            save(new Reach(reach.start(), -1, reach.end(), reach.readMs(), reach.fullBytes()));
            base = offset - next > SEGMENT_OFFSETS ? offset : next;
            length = 0;
        }
    }

    void flush() throws IOException {
        if (batch != null) {
            ByteBuffer bytes = batch.build().buffer();
            batch = null;
            write(bytes);
        }
    }

    private void write(ByteBuffer bytes) throws IOException {
        beforeWrite.run();
        try (FileChannel last = last()) {
            while (bytes.hasRemaining()) {
                length += last.write(bytes, length);
            }
        }
    }

    /** Puts all records on the disk, and then the note that they are there. */
    void save(Reach now) throws IOException {
        flush();
        try (FileChannel last = last()) {
            last.force(true);
        }
        reach = now;
        Json state = Json.object()
                .with("start", now.start())
                .with("stable", now.stable())
                .with("end", now.end())
                .with("readMs", now.readMs())
                .with("fullBytes", now.fullBytes())
                .with("next", next)
                .with("stamp", stamp)
                .with("base", base)
                .with("length", length);
        WholeFile.replace(folder.resolve(STATE), state.toString());
    }
}
