package io.slipway.replication.raft;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.CRC32C;

/**
 * The last log entry that is certainly flushed, in a separate file. That file is not flushed itself: after a power loss
 * its value may be some seconds old, but it is never too high. It distinguishes an entry that was never completed from
 * one that was acknowledged and damaged later. Format, big-endian: index (8 bytes), CRC-32C of the index (4).
 *
 * <p>Updated by Ratis' segment writer, which runs one flush after the other. Thread-safe.
 */
final class FlushMark implements AutoCloseable {
    private static final int BYTES = 12;

    private final FileChannel file;
    private long marked;
    private long flushing;
    private boolean stopped;

    private FlushMark(FileChannel file, long marked) {
        this.file = file;
        this.marked = marked;
        this.flushing = marked;
    }

    static FlushMark open(Path path) throws IOException {
        long known = read(path);
        return new FlushMark(FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE), known);
    }

    private static long read(Path path) throws IOException {
        if (!Files.exists(path)) {
            return -1;
        }
        byte[] bytes = Files.readAllBytes(path);
        if (bytes.length != BYTES) {
            return -1;
        }
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        long index = buffer.getLong();
        return buffer.getInt() == checksum(index) ? index : -1;
    }

    private static int checksum(long index) {
        CRC32C crc = new CRC32C();
        crc.update(ByteBuffer.allocate(Long.BYTES).putLong(0, index));
        return (int) crc.getValue();
    }

    /** The last entry that is certainly flushed; -1 if unknown. */
    synchronized long index() {
        return marked;
    }

    /**
     * Everything up to {@code index} is written and is about to be flushed. So the flush before this one has completed.
     */
    synchronized void flushing(long index) throws IOException {
        if (!stopped) {
            write(flushing);
            flushing = index;
        }
    }

    /**
     * The entries from {@code index} on will be replaced, as a new leader can request. After that, it is unknown
     * whether a flush is about the old or the new entries, so nothing is recorded until the log is opened again.
     */
    synchronized void takenBack(long index) throws IOException {
        stopped = true;
        if (marked >= index) {
            write(index - 1);
            file.force(false);
        }
    }

    private void write(long index) throws IOException {
        if (index == marked) {
            return;
        }
        ByteBuffer buffer = ByteBuffer.allocate(BYTES).putLong(index).putInt(checksum(index));
        buffer.flip();
        file.write(buffer, 0);
        marked = index;
    }

    @Override
    public synchronized void close() throws IOException {
        file.close();
    }
}
