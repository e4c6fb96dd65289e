package io.slipway.replication.raft;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/** The settings for Ratis. Every memory limit is set explicitly; Ratis' defaults are made for dedicated servers. */
final class RaftSettings {
    /** The largest entry: the largest append with what is packed around it. Ratis allocates a buffer of this size. */
    static final int MAX_ENTRY_BYTES = 4 * 1024 * 1024 + 256 * 1024;

    static final int SEGMENT_BYTES = 8 * 1024 * 1024;
    private static final int MAX_MESSAGE_BYTES = MAX_ENTRY_BYTES + 2 * 1024 * 1024;

    /**
     * The number of entries kept before a snapshot, so that a member that is slightly behind does not need the
     * snapshot.
     */
    static final int KEPT_ENTRIES = 256;

    /** A single member can start its election immediately, because no other can lead. */
    private static final TimeDuration SOLO_MIN = TimeDuration.valueOf(5, TimeUnit.MILLISECONDS);

    private static final TimeDuration SOLO_MAX = TimeDuration.valueOf(15, TimeUnit.MILLISECONDS);

    /** After the first election of a single member: how often the leader wakes up to look for work. */
    private static final TimeDuration SOLO_REST = TimeDuration.valueOf(2000, TimeUnit.MILLISECONDS);

    /**
     * If a follower slept this much longer than planned, its process was paused. It sleeps again, because heartbeats
     * may have arrived without being processed. Much shorter delays are common on a busy machine. An unnecessary
     * election does no harm: members with a leader refuse the pre-vote.
     */
    private static final TimeDuration OVERSLEPT = TimeDuration.valueOf(1000, TimeUnit.MILLISECONDS);

    /**
     * A machine that was suspended has lost nothing. A single member has no other to replace it, and several have
     * elected another leader meanwhile, which will contact it.
     */
    private static final TimeDuration NEVER = TimeDuration.valueOf(10_000, TimeUnit.DAYS);

    /**
     * The pause of a leader after a failed call to a member, and the number of retries; Ratis varies the pause between
     * half and one and a half of it. With a pause shorter than that between unanswered heartbeats, the
     * leader would spin for the rest of the interval.
     */
    private static final String RETRIES = "750ms,1000000000";

    /**
     * The number of snapshot parts in flight. Ratis waits 3 s for each of them before it fails and tries again; a
     * member that starts just after a snapshot was begun waits for that.
     */
    private static final int SNAPSHOT_PIECES = 2;

    private RaftSettings() {}

    static RaftProperties of(RaftLogConfig config, Path folder) {
        RaftProperties properties = new RaftProperties();
        RaftServerConfigKeys.setStorageDir(properties, List.of(folder.toFile()));
        if (config.isNetworked()) {
            network(properties, config.own());
            elections(properties, config.electionTimeout().toMillis());
            RaftServerConfigKeys.setSleepDeviationThreshold(properties, OVERSLEPT);
            RaftServerConfigKeys.Log.setPurgePreservationLogNum(properties, KEPT_ENTRIES);
        } else {
            RaftConfigKeys.Rpc.setType(properties, new SoloRpc());
            times(properties, SOLO_REST, SOLO_REST, SOLO_MIN, SOLO_MAX);
            RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(properties, NEVER);
        }
        memory(properties);
        RaftServerConfigKeys.Log.setSegmentSizeMax(properties, SizeInBytes.valueOf(SEGMENT_BYTES));
        RaftServerConfigKeys.Log.setPreallocatedSize(properties, SizeInBytes.valueOf("1MB"));
        RaftServerConfigKeys.Log.setPurgeGap(properties, 1);
        // would write one more entry, with its own flush, for each commit; a restarted member asks its leader anyway
        RaftServerConfigKeys.Log.setLogMetadataEnabled(properties, false);
        RaftServerConfigKeys.Log.setPurgeUptoSnapshotIndex(properties, true);
        RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(properties, false);
        return properties;
    }

    private static void network(RaftProperties properties, RaftLogConfig.Member own) {
        RaftConfigKeys.Rpc.setType(properties, new GrpcRpc());
        GrpcConfigKeys.Server.setHost(properties, own.host());
        GrpcConfigKeys.Server.setPort(properties, own.port());
        GrpcConfigKeys.setMessageSizeMax(properties, SizeInBytes.valueOf(MAX_MESSAGE_BYTES));
        GrpcConfigKeys.Server.setHeartbeatChannel(properties, true);
        GrpcConfigKeys.Server.setAsyncRequestThreadPoolCached(properties, false);
        GrpcConfigKeys.Server.setAsyncRequestThreadPoolSize(properties, 1);
        // Ratis' own event loops would wait for two seconds of silence before they end; see ServerEventLoops.
        GrpcConfigKeys.Server.setBossGroupSize(properties, 0);
        GrpcConfigKeys.Server.setWorkerGroupSize(properties, 0);
        GrpcConfigKeys.Client.setWorkerGroupSize(properties, 0);
        RaftServerConfigKeys.Log.Appender.setSnapshotChunkSizeMax(properties, SizeInBytes.valueOf("1MB"));
        GrpcConfigKeys.Server.setInstallSnapshotRequestElementLimit(properties, SNAPSHOT_PIECES);
        RaftServerConfigKeys.Log.Appender.setInstallSnapshotEnabled(properties, true);
        RaftServerConfigKeys.Log.Appender.setWaitTimeMin(properties, TimeDuration.ZERO);
        RaftServerConfigKeys.Log.Appender.setRetryPolicy(properties, RETRIES);
    }

    /**
     * A follower sleeps for one to two time-outs, then checks whether it had contact with the leader meanwhile; if so,
     * it sleeps again. So it misses the leader after the rest of one interval and a whole one. Directly after its start
     * it has no leader to wait for, and sleeps less.
     *
     * <p>Two time-outs are also how long a call may take, how long a leader continues without contact with a majority,
     * and how long it then is not a candidate.
     */
    private static void elections(RaftProperties properties, long timeoutMs) {
        TimeDuration max = millis(2 * timeoutMs);
        times(properties, millis(timeoutMs), max, millis(timeoutMs / 5), millis(2 * timeoutMs / 3));
        RaftServerConfigKeys.Rpc.setRequestTimeout(properties, max);
        RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(properties, max);
    }

    private static TimeDuration millis(long count) {
        return TimeDuration.valueOf(count, TimeUnit.MILLISECONDS);
    }

    private static void times(
            RaftProperties properties,
            TimeDuration min,
            TimeDuration max,
            TimeDuration firstMin,
            TimeDuration firstMax) {
        RaftServerConfigKeys.Rpc.setTimeoutMin(properties, min);
        RaftServerConfigKeys.Rpc.setTimeoutMax(properties, max);
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(properties, firstMin);
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(properties, firstMax);
        RaftServerConfigKeys.Rpc.setSlownessTimeout(properties, NEVER);
        RaftServerConfigKeys.setCloseThreshold(properties, NEVER);
        RaftServerConfigKeys.RetryCache.setExpiryTime(properties, TimeDuration.ONE_SECOND);
    }

    private static void memory(RaftProperties properties) {
        SizeInBytes entry = SizeInBytes.valueOf(MAX_ENTRY_BYTES);
        RaftServerConfigKeys.Log.Appender.setBufferByteLimit(properties, entry);
        RaftServerConfigKeys.Log.setWriteBufferSize(properties, SizeInBytes.valueOf(MAX_ENTRY_BYTES + 8));
        RaftServerConfigKeys.Log.setSegmentCacheNumMax(properties, 2);
        RaftServerConfigKeys.Log.setSegmentCacheSizeMax(properties, SizeInBytes.valueOf(2 * SEGMENT_BYTES));
        RaftServerConfigKeys.Log.setQueueByteLimit(properties, SizeInBytes.valueOf("32MB"));
        RaftServerConfigKeys.Write.setByteLimit(properties, SizeInBytes.valueOf("32MB"));
        RaftServerConfigKeys.ThreadPool.setClientCached(properties, false);
        RaftServerConfigKeys.ThreadPool.setClientSize(properties, 1);
        RaftServerConfigKeys.ThreadPool.setServerCached(properties, true);
        RaftServerConfigKeys.ThreadPool.setProxyCached(properties, true);
    }
}
