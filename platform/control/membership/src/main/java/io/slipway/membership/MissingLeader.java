package io.slipway.membership;

import io.slipway.replication.LogException;
import io.slipway.replication.raft.RaftLog;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Explains why there is no leader, and what it takes to elect one. */
public final class MissingLeader {
    private MissingLeader() {}

    /** Why there is no leader; empty if there is one. */
    public static Optional<String> describe(Leadership leadership, RaftLog log) {
        return leadership.leader() instanceof LeaderLocation.Unknown unknown
                ? Optional.of(describe(
                        unknown.reason(),
                        () -> log.members().stream()
                                .map(status -> status.member().id())
                                .toList()))
                : Optional.empty();
    }

    /** @param members the ids of all masters; throws when the log is closed */
    static String describe(String reason, Supplier<List<String>> members) {
        List<String> all;
        try {
            all = members.get();
        } catch (LogException closed) {
            return reason;
        }
        return all.size() < 2
                ? reason
                : reason + "; " + (all.size() / 2 + 1) + " of the " + all.size() + " masters (" + String.join(", ", all)
                        + ") must be running and able to reach each other";
    }
}
