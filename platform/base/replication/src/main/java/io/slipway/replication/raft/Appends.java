package io.slipway.replication.raft;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The appends of this process in its present term: waiting ones, and entries in flight. Implements group commit: an
 * append is written immediately if no entry is in flight, otherwise it is packed into the next one. That entry waits
 * for the first, unless it is full: an entry costs far more than a record, especially with other members.
 *
 * <p>When components learn that an entry is committed, they often append more. So appends of components that are still
 * being notified are held back: otherwise a record that arrived a moment too late would be written alone, time after
 * time, and the others would wait for two entries. A busy loop only delays the appends of its own component.
 *
 * <p>The pipeline holds the first append to an idle log in the same way, until the task that made it has ended.
 *
 * <p>Guarded by its {@link CommitPipeline}.
 */
final class Appends {
    static final int MAX_RECORDS = 256;
    static final int MAX_BYTES = 256 * 1024;
    static final int MAX_UNDER_WAY = 3;

    private final ArrayDeque<Unit> waiting = new ArrayDeque<>();
    private final ArrayDeque<UnderWay> underWay = new ArrayDeque<>();
    private long term;
    private long sequence;
    private int waitingRecords;
    private int waitingBytes;
    private int held;
    private boolean holding = true;

    /** An atomic append of one component. */
    static final class Unit {
        final Channel channel;
        final List<byte[]> records;
        final int bytes;
        final CompletableFuture<Void> reply;
        private boolean last;

        Unit(Channel channel, List<byte[]> records, int bytes, CompletableFuture<Void> reply) {
            this.channel = channel;
            this.records = records;
            this.bytes = bytes;
            this.reply = reply;
        }

        /** Makes this the last append of its entry. */
        void endEntry() {
            last = true;
        }
    }

    private record UnderWay(Entry.Stamp stamp, List<Unit> units) {}

    /** Starts a new term, with new entry numbers. */
    void begin(long newTerm) {
        term = newTerm;
        sequence = 0;
    }

    void add(Unit unit) {
        waiting.add(unit);
        waitingRecords += unit.records.size();
        waitingBytes += unit.bytes;
        held += unit.channel.waits();
    }

    /**
     * Holds back appends of {@code channel} while it is being notified of commits; call {@link #answered} after that.
     */
    void answering(Channel channel) {
        held += channel.beginAnswer();
    }

    /** {@code channel} was notified, and has appended whatever follows from it. */
    void answered(Channel channel) {
        held -= channel.endAnswer();
    }

    /** Stops holding back appends. */
    void releaseAll() {
        holding = false;
    }

    /** Whether there is an entry to write now. */
    boolean isReady() {
        boolean full = waitingRecords >= MAX_RECORDS || waitingBytes >= MAX_BYTES;
        return !waiting.isEmpty() && ((underWay.isEmpty() && !isHeld()) || (full && underWay.size() < MAX_UNDER_WAY));
    }

    /** Whether all waiting appends are held back. */
    private boolean isHeld() {
        return holding && held == waiting.size();
    }

    boolean isEmpty() {
        return waiting.isEmpty() && underWay.isEmpty();
    }

    /** The next entry to write, which is then in flight; null if there is nothing to write now. */
    @Nullable
    Entry next() {
        if (!isReady()) {
            return null;
        }
        List<Unit> units = new ArrayList<>();
        int records = 0;
        int bytes = 0;
        for (Unit unit = waiting.peek(); unit != null; unit = waiting.peek()) {
            records += unit.records.size();
            bytes += unit.bytes;
            if (!units.isEmpty() && (records > MAX_RECORDS || bytes > MAX_BYTES)) {
                break;
            }
            units.add(waiting.remove());
            held -= unit.channel.goes();
            waitingRecords -= unit.records.size();
            waitingBytes -= unit.bytes;
            if (unit.last) {
                break;
            }
        }
        Entry.Stamp stamp = new Entry.Stamp(term, ++sequence);
        underWay.add(new UnderWay(stamp, units));
        List<Entry.Append> appends = new ArrayList<>(units.size());
        units.forEach(unit -> appends.add(new Entry.Append(unit.channel.name(), unit.records)));
        return new Entry(stamp, appends);
    }

    /** The appends of this process in the committed entry; null if it is not the next one in flight. */
    @Nullable
    List<Unit> committed(Entry.Stamp stamp) {
        UnderWay first = underWay.peek();
        if (first == null || !stamp.equals(first.stamp)) {
            return null;
        }
        underWay.remove();
        return first.units;
    }

    /** The last uncommitted append of {@code channel}; null if there is none. */
    @Nullable
    Unit lastOf(Channel channel) {
        Unit last = null;
        for (UnderWay entry : underWay) {
            last = lastOf(channel, entry.units, last);
        }
        return lastOf(channel, waiting, last);
    }

    private static @Nullable Unit lastOf(Channel channel, Iterable<Unit> units, @Nullable Unit before) {
        Unit last = before;
        for (Unit unit : units) {
            if (unit.channel.equals(channel)) {
                last = unit;
            }
        }
        return last;
    }

    /** Removes and returns all appends. */
    List<Unit> drop() {
        List<Unit> all = new ArrayList<>();
        underWay.forEach(entry -> all.addAll(entry.units));
        waiting.forEach(unit -> held -= unit.channel.goes());
        all.addAll(waiting);
        underWay.clear();
        waiting.clear();
        waitingRecords = 0;
        waitingBytes = 0;
        return all;
    }
}
