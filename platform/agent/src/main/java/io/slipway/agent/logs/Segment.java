package io.slipway.agent.logs;

import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32;

/**
 * The place of one file in a stream, which it keeps when it is renamed. File systems give the inode of a deleted file
 * to the next one, so it is also recognised by a checksum of its first bytes.
 */
record Segment(long start, long end, long inode, long headBytes, long headChecksum) {
    private static final int BYTES = 5 * Long.BYTES;
    private static final int HEAD_BYTES_MAX = 1024;

    static Segment of(long start, RotatedFiles.Open file) throws IOException {
        long head = Math.min(HEAD_BYTES_MAX, file.state().size());
        return new Segment(start, start + file.state().size(), file.state().inode(), head, checksum(file, head));
    }

    boolean isIn(RotatedFiles.Open file) throws IOException {
        return mayBeIn(file.state()) && checksum(file, headBytes) == headChecksum;
    }

    boolean mayBeIn(RotatedFiles.State file) {
        return file.inode() == inode && file.size() >= end - start;
    }

    Segment withSize(long size) {
        return new Segment(start, start + size, inode, headBytes, headChecksum);
    }

    private static long checksum(RotatedFiles.Open file, long bytes) throws IOException {
        ByteBuffer head = ByteBuffer.allocate((int) bytes);
        file.channel().read(head, 0);
        return checksum(head.flip());
    }

    private static long checksum(ByteBuffer bytes) {
        CRC32 sum = new CRC32();
        sum.update(bytes);
        return sum.getValue();
    }

    /** Their number, their fields, and a checksum of all that. */
    static ByteBuffer encode(List<Segment> all) {
        ByteBuffer bytes = ByteBuffer.allocate(Integer.BYTES + all.size() * BYTES + Long.BYTES)
                .putInt(all.size());
        all.forEach(one -> bytes.putLong(one.start)
                .putLong(one.end)
                .putLong(one.inode)
                .putLong(one.headBytes)
                .putLong(one.headChecksum));
        return bytes.putLong(checksum(bytes.duplicate().flip())).flip();
    }

    /** None if the bytes are damaged. */
    static List<Segment> decode(ByteBuffer bytes) {
        try {
            List<Segment> all = new ArrayList<>();
            for (int left = bytes.getInt(); left > 0; left--) {
                all.add(new Segment(
                        bytes.getLong(), bytes.getLong(), bytes.getLong(), bytes.getLong(), bytes.getLong()));
            }
            return checksum(bytes.duplicate().flip()) == bytes.getLong() ? all : List.of();
        } catch (BufferUnderflowException e) {
            return List.of();
        }
    }
}
