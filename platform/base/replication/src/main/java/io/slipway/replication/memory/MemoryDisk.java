package io.slipway.replication.memory;

import io.slipway.replication.LogException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The durable data of a {@link MemoryLog}: committed appends, snapshots and the last term. To simulate a restart,
 * create a new log on the same disk. Guarded by its own monitor.
 */
public final class MemoryDisk {
    private final Map<String, Snapshot> snapshots = new HashMap<>();
    private final List<Unit> units = new ArrayList<>();
    private @Nullable MemoryLog owner;
    private long index;
    private long term;

    /** One append, which is atomic. */
    record Unit(long index, String channel, List<byte[]> records) {}

    /** A component's state at {@code index}. */
    record Snapshot(long index, byte[] state) {}

    /** The number of stored appends, without those covered by snapshots. */
    public synchronized int size() {
        return units.size();
    }

    /** The last term that had a leader. */
    public synchronized long term() {
        return term;
    }

    /** Another disk with what this one has now, as a backup would. */
    public synchronized MemoryDisk copy() {
        MemoryDisk copy = new MemoryDisk();
        copy.snapshots.putAll(snapshots);
        copy.units.addAll(units);
        copy.index = index;
        copy.term = term;
        return copy;
    }

    void open(MemoryLog log) {
        if (owner != null) {
            throw new LogException("this disk is in use by another log; close or crash that one first", null);
        }
        owner = log;
    }

    void release() {
        owner = null;
    }

    long nextTerm() {
        return ++term;
    }

    long write(String channel, List<byte[]> records) {
        units.add(new Unit(++index, channel, records));
        return index;
    }

    long lastIndex() {
        return index;
    }

    void install(String channel, Snapshot snapshot) {
        snapshots.put(channel, snapshot);
        units.removeIf(unit -> unit.channel.equals(channel) && unit.index <= snapshot.index);
    }

    byte[] snapshot(String channel) {
        Snapshot snapshot = snapshots.get(channel);
        return snapshot == null ? new byte[0] : snapshot.state.clone();
    }

    List<byte[]> records(String channel) {
        List<byte[]> records = new ArrayList<>();
        for (Unit unit : units) {
            if (unit.channel.equals(channel)) {
                records.addAll(unit.records);
            }
        }
        return records;
    }

    List<String> channels() {
        List<String> names = new ArrayList<>(snapshots.keySet());
        units.forEach(unit -> names.add(unit.channel));
        return names.stream().distinct().sorted().toList();
    }
}
