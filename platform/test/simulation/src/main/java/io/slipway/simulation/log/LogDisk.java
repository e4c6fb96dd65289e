package io.slipway.simulation.log;

import io.slipway.replication.LogException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A member's disk. Writes are cached until they are flushed in order. A crash loses all or the last of the cached
 * writes.
 */
public final class LogDisk {
    private final ArrayDeque<Write> cache = new ArrayDeque<>();
    private final TreeMap<Long, Entry> entries = new TreeMap<>();
    private Snapshot snapshot = Snapshot.NONE;
    private long term;
    private int vote = -1;
    private boolean inUse;

    /** A cached write, or an action that runs when all earlier writes are flushed. */
    private record Write(boolean isChange, Runnable action) {}

    /** Opens it for a process until a crash. @throws LogException if another process uses it */
    void open() {
        if (inUse) {
            throw new LogException("the disk is in use by another process", null);
        }
        inUse = true;
    }

    void writeVote(long newTerm, int newVote) {
        change(() -> {
            term = newTerm;
            vote = newVote;
        });
    }

    /** Replaces all entries from the first of {@code added} on. */
    void writeEntries(List<Entry> added) {
        change(() -> {
            entries.tailMap(added.get(0).index(), true).clear();
            added.forEach(entry -> entries.put(entry.index(), entry));
        });
    }

    /** @param keepTail whether the entries after the base are still valid */
    void writeSnapshot(Snapshot newSnapshot, boolean keepTail) {
        change(() -> {
            snapshot = newSnapshot;
            if (keepTail) {
                entries.headMap(newSnapshot.base(), true).clear();
            } else {
                entries.clear();
            }
        });
    }

    private void change(Runnable action) {
        cache.add(new Write(true, action));
    }

    /** Runs {@code action} when all earlier writes are flushed. */
    void afterwards(Runnable action) {
        cache.add(new Write(false, action));
    }

    /** The number of cached writes. */
    int waiting() {
        return cache.size();
    }

    /** Flushes the oldest {@code number} writes. Returns the actions that waited for them. */
    List<Runnable> flush(int number) {
        List<Runnable> due = new ArrayList<>();
        for (int i = 0; i < number && !cache.isEmpty(); i++) {
            Write write = cache.remove();
            if (write.isChange) {
                write.action.run();
            } else {
                due.add(write.action);
            }
        }
        return due;
    }

    /** Loses the cached writes except for the oldest {@code kept}. */
    void crash(int kept) {
        List<Runnable> unused = flush(kept);
        cache.clear();
        inUse = false;
    }

    /** Another disk with what this one has flushed. */
    LogDisk copy() {
        LogDisk copy = new LogDisk();
        copy.entries.putAll(entries);
        copy.snapshot = snapshot;
        copy.term = term;
        copy.vote = vote;
        return copy;
    }

    long term() {
        return term;
    }

    int vote() {
        return vote;
    }

    Snapshot snapshot() {
        return snapshot;
    }

    SortedMap<Long, Entry> entries() {
        return entries;
    }
}
