package io.slipway.replication.memory;

import io.slipway.replication.ListenerCalls;
import io.slipway.replication.LogChannel;
import io.slipway.replication.LogException;
import io.slipway.replication.LogListener;
import io.slipway.replication.NotLeadingException;
import io.slipway.replication.ReplicatedLog;
import io.slipway.runtime.loop.EventLoop;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The log in memory, for simulations. It implements {@link ReplicatedLog} with all permitted failures: appends wait for
 * the commit delay (those that arrive meanwhile are flushed together), leadership is lost while the outcome of writes
 * is unknown, and a crash loses what is not flushed.
 *
 * <p>States: joining, running (leading or following), ended (closed, crashed or failed). Guarded by the disk's monitor;
 * while holding it, the log calls no other code except to schedule timers.
 */
public final class MemoryLog implements ReplicatedLog {
    private final MemoryDisk disk;
    private final @Nullable EventLoop flusher;
    private final Supplier<Duration> commitDelay;
    private final Map<String, Channel> channels = new LinkedHashMap<>();
    private final ArrayDeque<Write> waiting = new ArrayDeque<>();
    private final ArrayDeque<Write> flushing = new ArrayDeque<>();
    private int maxAppendBytes = LogChannel.MAX_APPEND_BYTES;
    private boolean started;
    private boolean ended;
    private long term = -1;
    private long epoch;

    /**
     * A log whose flushes take time.
     *
     * @param flusher its timers complete the flushes; if it crashes, unflushed appends are lost
     * @param commitDelay the duration of the next flush
     */
    public MemoryLog(MemoryDisk disk, EventLoop flusher, Supplier<Duration> commitDelay) {
        this(disk, commitDelay, flusher);
    }

    private MemoryLog(MemoryDisk disk, Supplier<Duration> commitDelay, @Nullable EventLoop flusher) {
        this.disk = disk;
        this.flusher = flusher;
        this.commitDelay = commitDelay;
    }

    /** A log that commits immediately and leads after {@link #start}. */
    public static MemoryLog single(MemoryDisk disk) {
        return new MemoryLog(disk, () -> Duration.ZERO, null);
    }

    /** Sets a lower maximum size of appends, so that small decisions are split too. Call it before components join. */
    public MemoryLog limitAppends(int bytes) {
        maxAppendBytes = bytes;
        return this;
    }

    @Override
    public LogChannel join(String name, LogListener listener) {
        synchronized (disk) {
            if (started) {
                throw new IllegalStateException("'" + name + "' cannot join: the log has already been started");
            }
            Channel channel = new Channel(name, listener);
            if (channels.putIfAbsent(name, channel) != null) {
                throw new IllegalStateException("a component named '" + name + "' has already joined");
            }
            return channel;
        }
    }

    /** Restores all components from the disk, and becomes the leader. */
    @Override
    public void start() {
        synchronized (disk) {
            TreeSet<String> unknown = new TreeSet<>(disk.channels());
            unknown.removeAll(channels.keySet());
            if (!unknown.isEmpty()) {
                throw new LogException(
                        "the log has records of unknown components " + unknown + "; start a version that has them",
                        null);
            }
            disk.open(this);
            started = true;
            deliverState();
            lead();
        }
    }

    /** Wins an election and starts a new term. No effect if this log leads or has ended. */
    public void lead() {
        synchronized (disk) {
            if (ended || !started || term >= 0) {
                return;
            }
            term = disk.nextTerm();
            long newTerm = term;
            channels.values().forEach(channel -> channel.listenerCalls.call(listener -> listener.leading(newTerm)));
        }
    }

    /**
     * Loses leadership. Writers do not learn the outcome of writes in flight.
     *
     * @param committed how many of these, in order, were committed nevertheless
     */
    public void loseLeadership(int committed) {
        synchronized (disk) {
            if (ended || term < 0) {
                return;
            }
            List<Write> doubtful = drop(committed);
            term = -1;
            doubtful.forEach(MemoryLog::answerInDoubt);
            channels.values().forEach(channel -> channel.listenerCalls.call(LogListener::following));
            deliverState();
        }
    }

    /** Simulates a crash of the process: no more calls to listeners; unflushed writes are lost. */
    public void crash() {
        crash(0);
    }

    /** The same, but the first {@code flushed} writes in flight have reached the disk. */
    public void crash(int flushed) {
        synchronized (disk) {
            if (!ended) {
                drop(flushed);
                channels.values().forEach(channel -> channel.listenerCalls.stop());
                end();
            }
        }
    }

    /** Simulates a disk failure, which all components are notified of. */
    public void fail(String why) {
        fail(new LogException(why, null));
    }

    private void fail(LogException cause) {
        synchronized (disk) {
            if (!ended) {
                drop(0).forEach(MemoryLog::answerInDoubt);
                end();
                channels.values().forEach(channel -> channel.fail(cause));
            }
        }
    }

    /** Replaces the records of every component by a snapshot. */
    public void takeSnapshots() {
        synchronized (disk) {
            long asked = epoch;
            channels.values().forEach(channel -> channel.listenerCalls.call(listener -> snapshot(channel, asked)));
        }
    }

    @Override
    public void close() {
        synchronized (disk) {
            if (ended) {
                return;
            }
            flushing.addAll(waiting);
            waiting.clear();
            flushed();
            end();
        }
    }

    private void end() {
        ended = true;
        term = -1;
        if (started) {
            disk.release();
        }
    }

    private void deliverState() {
        for (Channel channel : channels.values()) {
            byte[] snapshot = disk.snapshot(channel.name);
            List<byte[]> records = disk.records(channel.name);
            channel.listenerCalls.call(listener -> listener.restore(snapshot));
            if (!records.isEmpty()) {
                channel.listenerCalls.call(listener -> listener.committed(records));
            }
        }
    }

    private static void answerInDoubt(Write write) {
        write.channel.answer(() ->
                write.reply.completeExceptionally(new NotLeadingException("leadership was lost during the write")));
    }

    /** Removes all writes from the queues, and stores the first {@code committed} of them. */
    private List<Write> drop(int committed) {
        List<Write> all = new ArrayList<>(flushing);
        all.addAll(waiting);
        flushing.clear();
        waiting.clear();
        epoch++;
        channels.values().forEach(channel -> channel.pendingSnapshot = null);
        for (Write write : all.subList(0, Math.min(committed, all.size()))) {
            disk.write(write.channel.name, write.records);
        }
        return all;
    }

    private void flush() {
        if (!flushing.isEmpty() || waiting.isEmpty()) {
            return;
        }
        flushing.addAll(waiting);
        waiting.clear();
        if (flusher == null) {
            flushed();
            return;
        }
        long begun = epoch;
        var _ = flusher.schedule(commitDelay.get(), () -> {
            synchronized (disk) {
                if (begun == epoch && !ended) {
                    flushed();
                    flush();
                }
            }
        });
    }

    private void flushed() {
        for (Write write = flushing.poll(); write != null; write = flushing.poll()) {
            Write done = write;
            long index = disk.write(done.channel.name, done.records);
            done.channel.answer(() -> done.reply.complete(null));
            done.channel.written(done, index);
        }
    }

    /**
     * Called on the component's loop. The state becomes the snapshot once everything applied is committed. If the
     * outcome of a write becomes unknown before that, the state is dropped, because the component may have applied lost
     * writes.
     */
    private void snapshot(Channel channel, long asked) {
        Supplier<byte[]> state = channel.listener.snapshot();
        synchronized (disk) {
            if (ended || asked != epoch) {
                return;
            }
            Write last = null;
            for (Write write : flushing) {
                last = write.channel == channel ? write : last;
            }
            for (Write write : waiting) {
                last = write.channel == channel ? write : last;
            }
            if (last == null) {
                disk.install(channel.name, new MemoryDisk.Snapshot(disk.lastIndex(), state.get()));
            } else {
                channel.pendingSnapshot = new PendingSnapshot(last, state);
            }
        }
    }

    private record Write(Channel channel, List<byte[]> records, CompletableFuture<Void> reply) {}

    private record PendingSnapshot(Write after, Supplier<byte[]> state) {}

    private final class Channel implements LogChannel {
        private final String name;
        private final LogListener listener;
        private final ListenerCalls listenerCalls;
        private @Nullable PendingSnapshot pendingSnapshot;

        Channel(String name, LogListener listener) {
            this.name = name;
            this.listener = listener;
            this.listenerCalls = new ListenerCalls(
                    listener, e -> MemoryLog.this.fail(new LogException("component '" + name + "' failed: " + e, e)));
        }

        void answer(Runnable call) {
            listenerCalls.complete(call);
        }

        /** Also called if the listener has thrown. */
        void fail(LogException cause) {
            listenerCalls.complete(() -> listener.failed(cause));
        }

        void written(Write write, long index) {
            if (pendingSnapshot != null && pendingSnapshot.after.equals(write)) {
                disk.install(name, new MemoryDisk.Snapshot(index, pendingSnapshot.state.get()));
                pendingSnapshot = null;
            }
        }

        @Override
        public int maxAppendBytes() {
            return maxAppendBytes;
        }

        @Override
        public CompletableFuture<Void> append(long asked, List<byte[]> records) {
            LogChannel.checkedSize(records, maxAppendBytes);
            CompletableFuture<Void> reply = new CompletableFuture<>();
            synchronized (disk) {
                if (term < 0 || asked != term) {
                    answer(() -> reply.completeExceptionally(
                            new NotLeadingException("this process does not lead in term " + asked + "")));
                    return reply;
                }
                waiting.add(new Write(this, List.copyOf(records), reply));
                flush();
            }
            return reply;
        }
    }
}
