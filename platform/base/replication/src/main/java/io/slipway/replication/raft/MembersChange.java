package io.slipway.replication.raft;

import java.util.List;

/**
 * A committed change of the members.
 *
 * @param before the old members, in any order
 * @param after the new members
 */
public record MembersChange(List<RaftLogConfig.Member> before, List<RaftLogConfig.Member> after) {
    /** Copies the lists. */
    public MembersChange {
        before = List.copyOf(before);
        after = List.copyOf(after);
    }
}
