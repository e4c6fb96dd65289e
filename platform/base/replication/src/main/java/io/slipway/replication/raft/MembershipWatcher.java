package io.slipway.replication.raft;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.jspecify.annotations.Nullable;

/**
 * Notifies watchers of membership changes, based on the configurations that the log commits: once for each change, in
 * order. Configurations that were in the log when this process started are not reported, nor those from before this
 * member joined. Thread-safe.
 */
final class MembershipWatcher {
    private final RaftLogConfig.Member own;
    private final List<Consumer<MembersChange>> watchers = new ArrayList<>();
    private @Nullable List<RaftLogConfig.Member> members;
    private long old = -1;

    /** @param own this member, whose address is missing in a log that it started alone */
    MembershipWatcher(RaftLogConfig.Member own) {
        this.own = own;
    }

    synchronized void watch(Consumer<MembersChange> watcher) {
        watchers.add(watcher);
    }

    /** The log ends with entry {@code index}, -1 if it is empty. Call it before any other event. */
    synchronized void begin(long index) {
        old = index;
    }

    /** Sets the members from the opened log; the entry with the configuration may already be deleted. */
    synchronized void found(List<RaftLogConfig.Member> present) {
        if (members == null) {
            members = List.copyOf(present);
        }
    }

    /** A configuration is committed. Between two configurations there is a joint one, which can still be abandoned. */
    synchronized void committed(long index, RaftConfigurationProto configuration) {
        if (configuration.getOldPeersCount() > 0) {
            return;
        }
        List<RaftLogConfig.Member> now =
                configuration.getPeersList().stream().map(this::member).toList();
        List<RaftLogConfig.Member> before = members;
        members = now;
        if (before != null
                && index > old
                && before.contains(own)
                && !new HashSet<>(before).equals(new HashSet<>(now))) {
            MembersChange change = new MembersChange(before, now);
            watchers.forEach(watcher -> watcher.accept(change));
        }
    }

    private RaftLogConfig.Member member(RaftPeerProto peer) {
        String id = peer.getId().toStringUtf8();
        return id.equals(own.id()) ? own : RaftLogConfig.Member.at(id, peer.getAddress());
    }
}
