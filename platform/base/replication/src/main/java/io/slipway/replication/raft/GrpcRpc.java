package io.slipway.replication.raft;

import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;

/**
 * The transport between several members: Ratis' own gRPC, which also reports to {@link FollowerContacts} when it sends.
 * Ratis creates it by its class name and therefore needs a constructor without parameters.
 */
final class GrpcRpc implements RpcType {
    private static final String HEARD = "slipway.contacts";

    /** Makes a server with these parameters report to {@code heard}. */
    static void reportTo(Parameters parameters, FollowerContacts contacts) {
        parameters.put(HEARD, contacts, FollowerContacts.class);
    }

    @Override
    public String name() {
        return GrpcRpc.class.getName();
    }

    @Override
    public RpcFactory newFactory(Parameters parameters) {
        return new ContactRecordingFactory(parameters, parameters.getNonNull(HEARD, FollowerContacts.class));
    }

    private static final class ContactRecordingFactory extends GrpcFactory {
        private final FollowerContacts contacts;

        private ContactRecordingFactory(Parameters parameters, FollowerContacts contacts) {
            super(parameters);
            this.contacts = contacts;
        }

        @Override
        public LogAppender newLogAppender(RaftServer.Division server, LeaderState state, FollowerInfo follower) {
            contacts.sendsTo(follower);
            return new SteadyAppender(server, state, follower);
        }
    }

    /**
     * Sends heartbeats as with the shortest election time-out. Ratis would stretch them with a longer one, and a leader
     * needs recent ones to serve reads and to tell which members are down.
     */
    private static final class SteadyAppender extends GrpcLogAppender {
        private static final long HEARTBEAT_MS = RaftLogConfig.ELECTION_TIMEOUT.toMillis() / 2;

        private SteadyAppender(RaftServer.Division server, LeaderState state, FollowerInfo follower) {
            super(server, state, follower);
        }

        @Override
        public long getHeartbeatWaitTimeMs() {
            long dueMs = Math.max(
                    HEARTBEAT_MS - getFollower().getLastRpcResponseTime().elapsedTimeMs(),
                    HEARTBEAT_MS / 2 - getFollower().getLastHeartbeatSendTime().elapsedTimeMs());
            return Math.min(dueMs, super.getHeartbeatWaitTimeMs());
        }
    }
}
