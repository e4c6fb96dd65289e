package io.slipway.pipeline.timeseries.ingest.files.formats;

import io.slipway.pipeline.timeseries.ingest.files.formats.EventSorter.Message;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** A temporary file of sorted messages, which is written at once and read once. Not thread-safe. */
final class MessageFile implements EventSorter.Sorted, Closeable {
    private static final int BUFFER_BYTES = 1 << 16;

    /** Time, number and the two lengths, which precede key and content. */
    private static final int HEAD_BYTES = 2 * Long.BYTES + 2 * Integer.BYTES;

    private final Path file;
    private @Nullable FileChannel channel;
    private ByteBuffer buffer = ByteBuffer.allocate(0);
    private long unread;

    /** Creates an empty file, which {@link #close} deletes. */
    MessageFile(Path folder) throws IOException {
        file = Files.createTempFile(folder, "event-order-", ".tmp");
    }

    void write(EventSorter.Sorted messages) throws IOException {
        ByteBuffer head = ByteBuffer.allocate(HEAD_BYTES);
        try (var out = new BufferedOutputStream(Files.newOutputStream(file), BUFFER_BYTES)) {
            for (Message message = messages.next(); message != null; message = messages.next()) {
                head.clear().putLong(message.atMs()).putLong(message.number());
                head.putInt(message.key().length).putInt(message.bytes().length);
                out.write(head.array());
                out.write(message.key());
                out.write(message.bytes());
                unread++;
            }
        }
    }

    @Override
    public @Nullable Message next() throws IOException {
        if (unread == 0) {
            return null;
        }
        ByteBuffer head = withAtLeast(HEAD_BYTES);
        long atMs = head.getLong();
        long number = head.getLong();
        byte[] key = new byte[head.getInt()];
        byte[] bytes = new byte[head.getInt()];
        withAtLeast(key.length + bytes.length).get(key).get(bytes);
        unread--;
        return new Message(atMs, number, key, bytes);
    }

    private ByteBuffer withAtLeast(int bytes) throws IOException {
        return buffer.remaining() >= bytes ? buffer : fill(bytes);
    }

    private ByteBuffer fill(int bytes) throws IOException {
        if (channel == null) {
            channel = FileChannel.open(file);
        }
        buffer = buffer.capacity() >= bytes
                ? buffer.compact()
                : ByteBuffer.allocate(Math.max(BUFFER_BYTES, bytes)).put(buffer);
        while (buffer.position() < bytes) {
            if (channel.read(buffer) < 0) {
                throw new EOFException("the temporary file " + file + " was truncated: " + unread
                        + " rows are missing. Send the input again");
            }
        }
        return buffer.flip();
    }

    @Override
    public void close() throws IOException {
        if (channel != null) {
            channel.close();
        }
        Files.deleteIfExists(file);
    }
}
