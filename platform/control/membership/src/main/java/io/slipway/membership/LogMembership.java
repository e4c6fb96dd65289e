package io.slipway.membership;

import io.slipway.replication.raft.MemberStatus;
import io.slipway.replication.raft.MembersChange;
import io.slipway.replication.raft.RaftLog;
import io.slipway.replication.raft.RaftLogConfig.Member;
import io.slipway.runtime.version.Build;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** The members of the log, and how to change them: what the API for operators needs of {@link RaftLog}. Thread-safe. */
public interface LogMembership {
    /** @see RaftLog#leader */
    Optional<String> leader();

    /** @see RaftLog#members */
    List<MemberStatus> members();

    /** @see RaftLog#builds */
    CompletableFuture<Map<String, Build>> builds();

    /** @see RaftLog#onMembersChange */
    void onMembersChange(Consumer<MembersChange> watcher);

    /** @see RaftLog#addMember */
    CompletableFuture<Void> addMember(Member added);

    /** @see RaftLog#removeMember */
    CompletableFuture<Void> removeMember(String id);

    /** @see RaftLog#replaceMember */
    CompletableFuture<Void> replaceMember(String removed, Member added);

    /** @see RaftLog#transferLeadership */
    CompletableFuture<Void> transferLeadership(String successor);

    /** @see RaftLog#backup */
    CompletableFuture<byte[]> backup();

    /** The members of a log. */
    static LogMembership of(RaftLog log) {
        return new LogMembership() {
            @Override
            public Optional<String> leader() {
                return log.leader();
            }

            @Override
            public List<MemberStatus> members() {
                return log.members();
            }

            @Override
            public CompletableFuture<Map<String, Build>> builds() {
                return log.builds();
            }

            @Override
            public void onMembersChange(Consumer<MembersChange> watcher) {
                log.onMembersChange(watcher);
            }

            @Override
            public CompletableFuture<Void> addMember(Member added) {
                return log.addMember(added);
            }

            @Override
            public CompletableFuture<Void> removeMember(String id) {
                return log.removeMember(id);
            }

            @Override
            public CompletableFuture<Void> replaceMember(String removed, Member added) {
                return log.replaceMember(removed, added);
            }

            @Override
            public CompletableFuture<Void> transferLeadership(String successor) {
                return log.transferLeadership(successor);
            }

            @Override
            public CompletableFuture<byte[]> backup() {
                return log.backup();
            }
        };
    }
}
