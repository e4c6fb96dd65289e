package io.slipway.scheduler.journal;

import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;

/** A buffer for many bytes. It collects them in chunks and joins these only once, at the end. Not thread-safe. */
final class ChunkedOutputStream extends OutputStream {
    static final int PART_BYTES = 1 << 18;

    private final List<byte[]> full = new ArrayList<>();
    private byte[] part = new byte[PART_BYTES];
    private int used;

    @Override
    public void write(int one) {
        room();
        part[used++] = (byte) one;
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        int from = offset;
        int left = length;
        while (left > 0) {
            int some = Math.min(left, room());
            System.arraycopy(bytes, from, part, used, some);
            used += some;
            from += some;
            left -= some;
        }
    }

    /** The size of the next chunk, at least 1 byte. */
    private int room() {
        if (used == PART_BYTES) {
            full.add(part);
            part = new byte[PART_BYTES];
            used = 0;
        }
        return PART_BYTES - used;
    }

    /** Returns all bytes. */
    byte[] toByteArray() {
        byte[] all = new byte[Math.addExact(Math.multiplyExact(full.size(), PART_BYTES), used)];
        for (int i = 0; i < full.size(); i++) {
            System.arraycopy(full.get(i), 0, all, i * PART_BYTES, PART_BYTES);
        }
        System.arraycopy(part, 0, all, full.size() * PART_BYTES, used);
        return all;
    }
}
