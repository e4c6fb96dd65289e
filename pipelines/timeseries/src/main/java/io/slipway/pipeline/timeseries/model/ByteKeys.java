package io.slipway.pipeline.timeseries.model;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/** Finds values by a range of bytes, without making an object of that. Thread-safe; only changes take a lock. */
public final class ByteKeys<T> {
    private static final VarHandle WORD = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;

    private record Entry<T>(
            int hash, byte[] key, T value, @Nullable Entry<T> next) {}

    private volatile AtomicReferenceArray<@Nullable Entry<T>> slots = new AtomicReferenceArray<>(16);
    private int size;

    /** Null if the key has none. */
    public @Nullable T get(byte[] bytes, int from, int to) {
        int hash = hash(bytes, from, to);
        var table = slots;
        for (Entry<T> entry = table.get(hash & (table.length() - 1)); entry != null; entry = entry.next) {
            if (entry.hash == hash && Arrays.equals(entry.key, 0, entry.key.length, bytes, from, to)) {
                return entry.value;
            }
        }
        return null;
    }

    /** Adds a key that it lacks, and copies that. */
    public synchronized void add(byte[] bytes, int from, int to, T value) {
        if (++size > slots.length()) {
            var larger = new AtomicReferenceArray<@Nullable Entry<T>>(2 * slots.length());
            for (int slot = 0; slot < slots.length(); slot++) {
                for (Entry<T> entry = slots.get(slot); entry != null; entry = entry.next) {
                    insert(larger, entry.hash, entry.key, entry.value);
                }
            }
            slots = larger;
        }
        insert(slots, hash(bytes, from, to), Arrays.copyOfRange(bytes, from, to), value);
    }

    private void insert(AtomicReferenceArray<@Nullable Entry<T>> table, int hash, byte[] key, T value) {
        int slot = hash & (table.length() - 1);
        table.set(slot, new Entry<>(hash, key, value, table.get(slot)));
    }

    private static int hash(byte[] bytes, int from, int to) {
        long hash = (long) to - from;
        int at = from;
        for (; at + Long.BYTES <= to; at += Long.BYTES) {
            hash = Long.rotateLeft((hash ^ (long) WORD.get(bytes, at)) * GOLDEN_RATIO, 29);
        }
        for (; at < to; at++) {
            hash = (hash ^ bytes[at]) * GOLDEN_RATIO;
        }
        return (int) (((hash ^ hash >>> 32) * GOLDEN_RATIO) >>> 32);
    }
}
