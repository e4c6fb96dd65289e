package io.slipway.replication.raft;

/**
 * The status of a log member, as reported by one of them. Only the leader has all values of the others.
 *
 * @param member its id and address
 * @param role its role
 * @param term the term of the reporting member
 * @param lastIndex the last entry that it is known to have; -1 if unknown
 * @param lag the number of entries it is behind the leader; -1 if unknown
 * @param silentMs the time since it last answered the leader, in milliseconds; 0 for the reporting member, -1 if
 *     unknown
 */
public record MemberStatus(RaftLogConfig.Member member, Role role, long term, long lastIndex, long lag, long silentMs) {
    /** The role of a member. */
    public enum Role {
        /** It accepts appends. */
        LEADER,
        /** It applies what the leader commits. */
        FOLLOWER,
        /** It has no contact with a leader. */
        CANDIDATE
    }
}
