package io.slipway.simulation.log;

import io.slipway.replication.ListenerCalls;
import io.slipway.replication.LogChannel;
import io.slipway.replication.LogException;
import io.slipway.replication.LogListener;
import io.slipway.replication.NotLeadingException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The components of a member: delivers entries to them, tracks their pending appends, and collects their snapshots. */
final class Components {
    private final LogMember member;
    private final Map<String, Channel> channels = new LinkedHashMap<>();
    private final TreeMap<Long, Waiting> waiting = new TreeMap<>();
    /** Changes whenever the state of components may be invalid or is restored. */
    private long epoch;

    private record Waiting(Channel channel, CompletableFuture<Void> reply) {}

    Components(LogMember member) {
        this.member = member;
    }

    Channel join(String name, LogListener listener) {
        Channel channel = new Channel(name, listener);
        if (channels.putIfAbsent(name, channel) != null) {
            throw new IllegalStateException("a component named '" + name + "' has joined already");
        }
        return channel;
    }

    void refuseUnknown(Iterable<String> names) {
        Set<String> unknown = new TreeSet<>();
        names.forEach(unknown::add);
        unknown.remove(""); // the first entry of a term
        unknown.removeAll(channels.keySet());
        if (!unknown.isEmpty()) {
            throw new LogException("the log has records of unknown components: " + unknown, null);
        }
    }

    /** Restores the snapshot and delivers the committed entries after it. */
    void restore(Snapshot snapshot, Iterable<Entry> committed) {
        epoch++;
        for (Channel channel : channels.values()) {
            Snapshot.State state = snapshot.of(channel.name);
            channel.inState = Math.max(state.index(), snapshot.base());
            channel.last = null;
            channel.deliveries.call(listener -> listener.restore(state.bytes()));
        }
        committed.forEach(this::deliver);
    }

    /** Delivers a committed entry that this member did not append itself in its present term. */
    void deliver(Entry entry) {
        Channel channel = channels.get(entry.channel());
        if (channel != null && entry.index() > channel.inState) {
            channel.last = entry;
            if (!isSkipped(entry)) {
                channel.deliveries.call(listener -> listener.committed(entry.records()));
            }
        }
    }

    private boolean isSkipped(Entry entry) {
        return (member.flaw() == Flaw.SKIPS_USERS_WRITES && entry.isOf("scheduler") && entry.index() % 3 == 0)
                || (member.flaw() == Flaw.SKIPS_AGENTS && entry.isOf("master") && entry.index() % 3 == 0);
    }

    void deliverToAll(Consumer<LogListener> call) {
        channels.values().forEach(channel -> channel.deliveries.call(call));
    }

    void leading(long term) {
        epoch++;
        deliverToAll(listener -> listener.leading(term));
    }

    void acknowledge(long index) {
        Waiting done = waiting.remove(index);
        if (done != null) {
            done.channel.deliveries.complete(() -> done.reply.complete(null));
        }
    }

    /** Fails all pending appends, whose result is unknown. */
    void failPending() {
        epoch++;
        waiting.values()
                .forEach(one -> one.channel.refuse(one.reply, "leadership was lost while the write was under way"));
        waiting.clear();
    }

    /** Stops all deliveries after a crash. */
    void stop() {
        channels.values().forEach(channel -> channel.deliveries.stop());
    }

    void fail(LogException cause) {
        failPending();
        channels.values().forEach(channel -> channel.deliveries.complete(() -> channel.listener.failed(cause)));
    }

    /**
     * Collects the states of all components. Calls {@code taken} when all have responded, unless the epoch has changed
     * in the meantime.
     */
    void collectStates(Consumer<Map<String, Snapshot.State>> taken) {
        long asked = epoch;
        long delivered = member.delivered();
        Map<String, ComponentState> collected = new HashMap<>();
        for (Channel channel : channels.values()) {
            Entry lastTold = channel.last;
            channel.deliveries.call(listener -> {
                if (asked != epoch) {
                    return;
                }
                boolean ahead = member.leads();
                collected.put(
                        channel.name,
                        new ComponentState(
                                ahead ? channel.last : lastTold,
                                ahead ? member.lastIndex() : delivered,
                                listener.snapshot()));
                if (collected.size() == channels.size()) {
                    taken.accept(serialize(collected));
                }
            });
        }
    }

    /** A component's state, which is serialised later, and the last entry in it. */
    private record ComponentState(@Nullable Entry last, long index, Supplier<byte[]> state) {}

    /** Serialises the states. */
    private Map<String, Snapshot.State> serialize(Map<String, ComponentState> collected) {
        Map<String, Snapshot.State> states = new HashMap<>();
        collected.forEach((name, of) -> {
            byte[] state = of.state.get();
            if (of.last != null) {
                member.checker().hasState(member.id(), name, of.last, state);
            }
            states.put(name, new Snapshot.State(of.index, state));
        });
        return states;
    }

    /** The channel between a component and the log. */
    final class Channel implements LogChannel {
        private final String name;
        private final LogListener listener;
        private final ListenerCalls deliveries;
        /** The restored state contains the entries up to this index. */
        private long inState;
        /** The last entry that the component received or appended. */
        private @Nullable Entry last;

        Channel(String name, LogListener listener) {
            this.name = name;
            this.listener = listener;
            this.deliveries = new ListenerCalls(
                    listener, e -> member.fail(new LogException("component '" + name + "' failed: " + e, e)));
        }

        @Override
        public int maxAppendBytes() {
            return member.maxAppendBytes();
        }

        @Override
        public CompletableFuture<Void> append(long term, List<byte[]> records) {
            LogChannel.checkedSize(records, maxAppendBytes());
            CompletableFuture<Void> reply = new CompletableFuture<>();
            if (!member.leadsIn(term)) {
                refuse(reply, "this process does not lead in term " + term);
                return reply;
            }
            Entry entry = new Entry(member.lastIndex() + 1, term, name, new ArrayList<>(records));
            last = entry;
            waiting.put(entry.index(), new Waiting(this, reply));
            member.append(entry);
            return reply;
        }

        private void refuse(CompletableFuture<Void> reply, String why) {
            deliveries.complete(() -> reply.completeExceptionally(new NotLeadingException(why)));
        }
    }
}
