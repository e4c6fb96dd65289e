package io.slipway.replication.raft;

import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.leader.FollowerInfo;

/**
 * Records when the leader sent the requests that its followers have answered last. The time of an answer would say
 * less: it may have been delayed, in the network or while this process was paused, and the follower may have elected
 * another leader meanwhile. Thread-safe.
 */
final class FollowerContacts {
    private final Map<RaftPeerId, FollowerInfo> followers = new ConcurrentHashMap<>();

    /** This member, which leads, starts to send to {@code follower}. */
    void sendsTo(FollowerInfo follower) {
        followers.put(follower.getId(), follower);
    }

    /**
     * The time since a majority of {@code members} certainly followed this one, in milliseconds; {@link Long#MAX_VALUE}
     * if it never did. Only valid while this member leads.
     */
    long majorityContactMs(RaftPeerId self, Collection<RaftPeerId> members) {
        return members.stream()
                .mapToLong(member -> member.equals(self) ? 0 : silentMs(member))
                .sorted()
                .skip(members.size() / 2)
                .findFirst()
                .orElse(Long.MAX_VALUE);
    }

    private long silentMs(RaftPeerId member) {
        FollowerInfo follower = followers.get(member);
        return follower == null
                ? Long.MAX_VALUE
                : follower.getLastRespondedAppendEntriesSendTime().elapsedTimeMs();
    }
}
