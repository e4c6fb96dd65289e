package io.slipway.pipeline.timeseries.storage.cassandra;

import java.util.Arrays;

/**
 * Remembers by their hashes which entries of an index this process has written. Writing one again is harmless, so it
 * forgets all when it is full. Thread-safe.
 */
final class Written {
    private static final int MAX_SLOTS = 1 << 20;

    private long[] slots = new long[1 << 10];
    private int count;

    synchronized boolean contains(long hash) {
        return slots[slot(hash)] != 0;
    }

    synchronized void add(long hash) {
        if (2 * count >= slots.length) {
            long[] before = slots;
            slots = new long[Math.min(MAX_SLOTS, 2 * before.length)];
            count = 0;
            if (before.length < MAX_SLOTS) {
                Arrays.stream(before).filter(one -> one != 0).forEach(this::add);
            }
        }
        int slot = slot(hash);
        count += slots[slot] == 0 ? 1 : 0;
        slots[slot] = hash;
    }

    private int slot(long hash) {
        int slot = (int) ((hash * 0x9E3779B97F4A7C15L) >>> 40) & (slots.length - 1);
        while (slots[slot] != 0 && slots[slot] != hash) {
            slot = (slot + 1) & (slots.length - 1);
        }
        return slot;
    }
}
