package io.slipway.replication.raft;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.LeaderInfoProto;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;

/** The followers, as their leader sees them. */
final class Followers {
    /** The time of a few heartbeats. */
    private static final long SILENT_MS = 1_500;

    private Followers() {}

    /**
     * A follower.
     *
     * @param matchIndex the last entry that it is known to have, -1 if unknown
     * @param silentMs the time since its last response
     */
    record Follower(RaftPeerId id, long matchIndex, long silentMs) {}

    /** The best next leader: of the followers that respond, the one with most of the log. */
    static Optional<Follower> successor(RaftServer.Division division) {
        return of(division).stream()
                .max(Comparator.comparing((Follower follower) -> follower.silentMs() < SILENT_MS)
                        .thenComparingLong(Follower::matchIndex));
    }

    /** Empty while {@code division} does not lead. */
    static List<Follower> of(RaftServer.Division division) {
        LeaderInfoProto leader = division.getInfo().getRoleInfoProto().getLeaderInfo();
        long[] matches = division.getInfo().getFollowerMatchIndices();
        List<Follower> followers = new ArrayList<>();
        for (int i = 0; i < leader.getFollowerInfoCount(); i++) {
            ServerRpcProto info = leader.getFollowerInfo(i);
            long match = matches != null && matches.length == leader.getFollowerInfoCount() ? matches[i] : -1;
            followers.add(
                    new Follower(RaftPeerId.valueOf(info.getId().getId()), match, info.getLastRpcElapsedTimeMs()));
        }
        return followers;
    }
}
