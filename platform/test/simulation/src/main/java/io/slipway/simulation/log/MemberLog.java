package io.slipway.simulation.log;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A member's log in memory: a snapshot and the entries after it. */
final class MemberLog {
    private final TreeMap<Long, Entry> entries = new TreeMap<>();
    private Snapshot snapshot = Snapshot.NONE;

    /** Loads the data of the disk. */
    void load(Snapshot kept, SortedMap<Long, Entry> after) {
        snapshot = kept;
        entries.putAll(after);
    }

    Snapshot snapshot() {
        return snapshot;
    }

    /** The last index in the snapshot. */
    long base() {
        return snapshot.base();
    }

    long lastIndex() {
        return entries.isEmpty() ? base() : entries.lastKey();
    }

    /** The term of an entry; 0 if the log does not have it. */
    long termAt(long index) {
        if (index == base()) {
            return snapshot.baseTerm();
        }
        Entry entry = entries.get(index);
        return entry == null ? 0 : entry.term();
    }

    /** Returns an entry; null if the log does not have it or it is in the snapshot. */
    @Nullable
    Entry get(long index) {
        return entries.get(index);
    }

    /** Returns the first {@code most} entries after {@code index}. */
    List<Entry> after(long index, int most) {
        return entries.tailMap(index, false).values().stream().limit(most).toList();
    }

    /** Returns the entries up to {@code index} that are not in the snapshot. */
    List<Entry> upTo(long index) {
        return List.copyOf(entries.headMap(index, true).values());
    }

    void append(Entry entry) {
        entries.put(entry.index(), entry);
    }

    /** Adds entries of a leader. Replaces all entries from the first different one on. @return the new entries */
    List<Entry> merge(List<Entry> sent) {
        List<Entry> added = new ArrayList<>();
        for (Entry entry : sent) {
            if (entry.index() > base() && (!added.isEmpty() || !entry.equals(entries.get(entry.index())))) {
                added.add(entry);
            }
        }
        if (!added.isEmpty()) {
            entries.tailMap(added.get(0).index(), true).clear();
            added.forEach(this::append);
        }
        return added;
    }

    /** Replaces the start of the log by a snapshot. @return whether the entries after it are still valid */
    boolean truncate(Snapshot later) {
        boolean holds = entries.containsKey(later.base()) && termAt(later.base()) == later.baseTerm();
        snapshot = later;
        if (holds) {
            entries.headMap(later.base(), true).clear();
        } else {
            entries.clear();
        }
        return holds;
    }
}
