package io.slipway.replication;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Splits decisions that are larger than an append. Their records are written as several appends, the parts. Readers
 * apply nothing before the last part, and drop parts whose last one never arrived because the leader died.
 *
 * <p>A part is one record, big-endian: a zero byte, which no record of a component begins with; the kind; its number,
 * from 0; the number of parts; and a piece of all records, each with its length before it. A snapshot between two parts
 * contains the parts so far, before the state.
 *
 * <p>Not thread-safe.
 */
final class DecisionParts {
    private static final byte MARK = 0;
    private static final byte PART = 1;
    private static final byte STATE = 2;
    private static final int HEAD_BYTES = 2 + 2 * Integer.BYTES;

    /** The parts of an incomplete decision. Immutable, because snapshots share it. */
    private List<byte[]> pending = List.of();

    /** Splits the {@code records} of one decision into appends of at most {@code most} bytes. */
    static List<List<byte[]>> appends(List<byte[]> records, int most) {
        long bytes = 0;
        for (byte[] record : records) {
            if (isOwn(record)) {
                throw new IllegalArgumentException("a record begins with a zero byte, which is reserved for the log");
            }
            bytes += record.length;
        }
        return bytes <= most
                ? List.of(records)
                : new Cutter(bytes + (long) Integer.BYTES * records.size(), most - HEAD_BYTES).cut(records);
    }

    /** Whether {@code bytes} were written by this class. */
    private static boolean isOwn(byte[] bytes) {
        return bytes.length > 0 && bytes[0] == MARK;
    }

    /** Splits records into parts; all but the last are full. */
    private static final class Cutter {
        private final List<List<byte[]>> parts = new ArrayList<>();
        private final int room;
        private final int count;
        private long left;
        private ByteBuffer part = ByteBuffer.allocate(0);

        Cutter(long bytes, int room) {
            this.left = bytes;
            this.room = room;
            this.count = Math.toIntExact((bytes + room - 1) / room);
        }

        List<List<byte[]>> cut(List<byte[]> records) {
            for (byte[] record : records) {
                add(ByteBuffer.allocate(Integer.BYTES).putInt(record.length).array());
                add(record);
            }
            return parts;
        }

        private void add(byte[] bytes) {
            for (int from = 0; from < bytes.length; ) {
                if (!part.hasRemaining()) {
                    part = ByteBuffer.allocate(HEAD_BYTES + (int) Math.min(room, left));
                    part.put(MARK).put(PART).putInt(parts.size()).putInt(count);
                    parts.add(List.of(part.array()));
                }
                int some = Math.min(bytes.length - from, part.remaining());
                part.put(bytes, from, some);
                from += some;
                left -= some;
            }
        }
    }

    /**
     * Returns the records to apply: the record itself, or the whole decision if this is its last part.
     *
     * @throws IllegalArgumentException if parts are missing, or the record was written by a later version
     */
    List<byte[]> committed(byte[] record) {
        if (!isOwn(record)) {
            drop();
            return List.of(record);
        }
        ByteBuffer part = ByteBuffer.wrap(record);
        int kind = part.get(1);
        if (kind != PART || record.length < HEAD_BYTES) {
            throw new IllegalArgumentException(
                    "the log holds a record of unknown kind " + kind + "; start a later version");
        }
        int number = part.getInt(2);
        int count = part.getInt(2 + Integer.BYTES);
        if (number == 0) {
            drop();
        }
        if (number != pending.size()) {
            throw new IllegalArgumentException("the log is damaged: it has part " + number + " of " + count + " of"
                    + " a decision after "
                    + pending.size() + " others");
        }
        List<byte[]> parts = new ArrayList<>(pending);
        parts.add(record);
        pending = List.copyOf(parts);
        if (number < count - 1) {
            return List.of();
        }
        drop();
        return joined(parts);
    }

    private static List<byte[]> joined(List<byte[]> parts) {
        int bytes = 0;
        for (byte[] part : parts) {
            bytes = Math.addExact(bytes, part.length - HEAD_BYTES);
        }
        ByteBuffer all = ByteBuffer.allocate(bytes);
        parts.forEach(part -> all.put(part, HEAD_BYTES, part.length - HEAD_BYTES));
        all.flip();
        List<byte[]> records = new ArrayList<>();
        while (all.hasRemaining()) {
            records.add(take(all));
        }
        return records;
    }

    private static byte[] take(ByteBuffer from) {
        int length = from.remaining() < Integer.BYTES ? -1 : from.getInt();
        if (length < 0 || length > from.remaining()) {
            throw new IllegalArgumentException("the log is damaged: the parts of a decision do not match");
        }
        byte[] taken = new byte[length];
        from.get(taken);
        return taken;
    }

    /** Drops the parts of an incomplete decision. */
    void drop() {
        pending = List.of();
    }

    /** The parts of an incomplete decision. */
    List<byte[]> pending() {
        return pending;
    }

    /** Encodes a snapshot from the {@code state} of a component and the {@code pending} parts. */
    static byte[] snapshot(List<byte[]> pending, byte[] state) {
        if (pending.isEmpty()) {
            return state;
        }
        int bytes = 2 + Integer.BYTES;
        for (byte[] part : pending) {
            bytes = Math.addExact(bytes, Integer.BYTES + part.length);
        }
        ByteBuffer all = ByteBuffer.allocate(Math.addExact(bytes, state.length));
        all.put(MARK).put(STATE).putInt(pending.size());
        pending.forEach(part -> all.putInt(part.length).put(part));
        return all.put(state).array();
    }

    /** Restores the pending parts from a snapshot, and returns the component's own state. */
    byte[] restore(byte[] snapshot) {
        drop();
        if (!isOwn(snapshot)) {
            return snapshot;
        }
        ByteBuffer all = ByteBuffer.wrap(snapshot);
        int kind = all.get(1);
        if (kind != STATE) {
            throw new IllegalArgumentException("a snapshot of unknown kind " + kind + "; start a later version");
        }
        all.position(2);
        List<byte[]> parts = new ArrayList<>();
        for (int left = all.getInt(); left > 0; left--) {
            parts.add(take(all));
        }
        pending = List.copyOf(parts);
        byte[] state = new byte[all.remaining()];
        all.get(state);
        return state;
    }
}
