package io.slipway.replication.raft;

import io.slipway.replication.LogException;
import io.slipway.runtime.loop.Failures;
import java.io.IOException;
import java.lang.Thread.UncaughtExceptionHandler;
import java.nio.charset.StandardCharsets;
import java.security.CodeSource;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.GroupManagementRequest;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.SnapshotManagementRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorage.StartupOption;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.apache.ratis.util.ExitUtils;
import org.apache.ratis.util.ProtoUtils;
import org.apache.ratis.util.PureJavaCrc32C;
import org.apache.ratis.util.SizeInBytes;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs this member's Ratis server. Thread-safe. */
final class RatisMember implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RatisMember.class);

    /** The Ratis group of clusters without a configured name. */
    private static final RaftGroupId DEFAULT_GROUP =
            RaftGroupId.valueOf(UUID.fromString("5110fa4d-0000-4000-8000-000000000001"));

    private static final long SNAPSHOT_TIMEOUT_MS = 60_000;

    /** The next leader has the complete log, so this only has to cover an election. */
    private static final long HAND_OVER_TIMEOUT_MS = 2_000;

    /** The next leader reports commits with its next heartbeat at the latest. */
    private static final long SUCCEED_TIMEOUT_MS = 1_000;

    private static final long BEGIN_TIMEOUT_MS = 30_000;

    /** How often to check whether a close has reached the point where Ratis' writer can be woken. */
    private static final long CLOSE_LOOK_MS = 2;

    /** How long gRPC gets to close its connections by itself. */
    private static final long CONNECTIONS_TIMEOUT_MS = 1_000;

    private final RaftServer server;
    private final ServerEventLoops loops;
    private final RaftGroupId group;
    private final RatisStateMachine machine;
    private final FollowerContacts contacts;
    private final ClientId client = ClientId.randomId();
    private final AtomicLong calls = new AtomicLong();
    private volatile boolean begun;

    private RatisMember(
            RaftServer server,
            ServerEventLoops loops,
            RaftGroupId group,
            RatisStateMachine machine,
            FollowerContacts contacts,
            boolean begun) {
        this.server = server;
        this.loops = loops;
        this.contacts = contacts;
        this.begun = begun;
        this.group = group;
        this.machine = machine;
    }

    /**
     * Creates the member, which does nothing before {@link #start}.
     *
     * @param services further services on the port of the log
     * @param begins whether it takes part immediately; otherwise it waits for {@link #begin}
     */
    static RatisMember create(
            RaftLogConfig config,
            LogFolder folder,
            RatisStateMachine machine,
            GrpcServices.Customizer services,
            boolean begins)
            throws IOException {
        keepUncaughtExceptionsFromEndingTheProcess();
        warnIfChecksumsAreSlow();
        Parameters parameters = new Parameters();
        FollowerContacts contacts = new FollowerContacts();
        GrpcRpc.reportTo(parameters, contacts);
        ServerEventLoops loops = new ServerEventLoops();
        GrpcConfigKeys.Server.setServicesCustomizer(
                parameters, (server, types) -> services.customize(loops.customize(server, types), types));
        config.tls().ifPresent(tls -> GrpcConfigKeys.TLS.setConf(parameters, tls.ratis()));
        RaftServer.Builder server = RaftServer.newBuilder()
                .setServerId(RaftPeerId.valueOf(config.self()))
                .setStateMachine(machine)
                .setParameters(parameters)
                .setProperties(RaftSettings.of(config, folder.raft()))
                .setOption(StartupOption.RECOVER);
        if (begins) {
            server.setGroup(group(config));
        }
        try {
            return new RatisMember(server.build(), loops, group(config.cluster()), machine, contacts, begins);
        } catch (IOException | RuntimeException e) {
            loops.close();
            throw e;
        }
    }

    private static RaftGroup group(RaftLogConfig config) {
        return RaftGroup.valueOf(
                group(config.cluster()),
                config.joining()
                        ? List.of()
                        : config.members().stream().map(RatisMember::peer).toList());
    }

    /** Takes part from now on, with empty files from {@link #format}. Blocks until it does. */
    void begin(RaftLogConfig config) throws IOException {
        ask(
                server.groupManagementAsync(GroupManagementRequest.newAdd(
                        client, server.getId(), calls.incrementAndGet(), group(config), false)),
                BEGIN_TIMEOUT_MS,
                "cannot start the log");
        begun = true;
    }

    /** Whether this member takes part. */
    boolean hasBegun() {
        return begun;
    }

    /** Creates the empty files of a new log. */
    static void format(RaftLogConfig config, LogFolder folder) throws IOException {
        try (RaftStorage storage = RaftStorage.newBuilder()
                .setDirectory(folder.raft()
                        .resolve(group(config.cluster()).getUuid().toString())
                        .toFile())
                .setOption(StartupOption.FORMAT)
                .setLogCorruptionPolicy(CorruptionPolicy.EXCEPTION)
                .setStorageFreeSpaceMin(SizeInBytes.valueOf(0))
                .build()) {
            storage.initialize();
        }
    }

    /** The only Ratis group. Its id is the name of Ratis' folder; members of other groups are refused. */
    static RaftGroupId group(String cluster) {
        return cluster.equals(RaftLogConfig.DEFAULT_CLUSTER)
                ? DEFAULT_GROUP
                : RaftGroupId.valueOf(
                        UUID.nameUUIDFromBytes(("slipway-log " + cluster).getBytes(StandardCharsets.UTF_8)));
    }

    static RaftPeer peer(RaftLogConfig.Member member) {
        RaftPeer.Builder peer = RaftPeer.newBuilder().setId(member.id());
        return member.port() == 0
                ? peer.build()
                : peer.setAddress(member.address()).build();
    }

    /** Ratis installs itself as the handler of every uncaught exception in the process, and then ends the process. */
    private static void keepUncaughtExceptionsFromEndingTheProcess() {
        UncaughtExceptionHandler before = Thread.getDefaultUncaughtExceptionHandler();
        ExitUtils.setTerminateOnUncaughtException(false);
        Thread.setDefaultUncaughtExceptionHandler(before);
    }

    private static void warnIfChecksumsAreSlow() {
        CodeSource taken = PureJavaCrc32C.class.getProtectionDomain().getCodeSource();
        if (taken != null
                && !taken.equals(RatisMember.class.getProtectionDomain().getCodeSource())) {
            LOG.warn(
                    "log checksums are slow, because they are computed by {}: put slipway-replication before it on"
                            + " the class path",
                    taken.getLocation());
        }
    }

    void start() throws IOException {
        server.start();
    }

    RaftServer server() {
        return server;
    }

    /** Whether this member leads in exactly this term. */
    boolean leadsIn(long term) {
        return division().getInfo().isLeader() && division().getInfo().getCurrentTerm() == term;
    }

    /** See {@link FollowerContacts#majorityContactMs}. */
    long majorityContactMs() {
        return contacts.majorityContactMs(
                server.getId(),
                division().getRaftConf().getCurrentPeers().stream()
                        .map(RaftPeer::getId)
                        .toList());
    }

    /** Why this member lost the leadership that it had in {@code term}. */
    String lostBecause(long term) {
        long now = division().getInfo().getCurrentTerm();
        if (now > term) {
            return "term " + now + " has begun, with another leader";
        }
        int members = division().getRaftConf().getCurrentPeers().size();
        return "this member lost contact with the majority, " + majority(members) + " of " + members + " members";
    }

    static int majority(int members) {
        return members / 2 + 1;
    }

    /** Whether Ratis runs; once it has stopped, it never runs again. */
    boolean isAlive() {
        return division().getInfo().isAlive();
    }

    /** The log entry at {@code index}; null if the log begins after it or ends before it. */
    @Nullable
    LogEntryProto entry(long index) {
        try {
            return division().getRaftLog().get(index);
        } catch (IOException e) {
            throw new LogException("cannot read log entry " + index + ": " + e, e);
        }
    }

    /** The index of the last entry in this member's log, -1 if it is empty. */
    long lastIndex() {
        return division().getRaftLog().getNextIndex() - 1;
    }

    /** Whether a leader is known, and has not reported a commit after {@code applied}. */
    boolean isLatest(Position applied) {
        DivisionInfo info = division().getInfo();
        RaftPeerId leader = info.getLeaderId();
        return leader != null
                && applied.term() == info.getCurrentTerm()
                && division().getCommitInfos().stream()
                        .anyMatch(commit -> commit.getServer().getId().equals(leader.toByteString())
                                && commit.getCommitIndex() <= applied.index());
    }

    RaftServer.Division division() {
        try {
            return server.getDivision(group);
        } catch (IOException e) {
            throw new LogException(begun ? "the log is closed" : "the log has not been started", e);
        }
    }

    /** Writes {@code bytes} to the log, after earlier calls; {@code failed} gets the reason if that is impossible. */
    void write(byte[] bytes, Consumer<Throwable> failed) {
        RaftClientRequest request = RaftClientRequest.newBuilder()
                .setClientId(client)
                .setServerId(server.getId())
                .setGroupId(group)
                .setCallId(calls.incrementAndGet())
                .setMessage(Message.valueOf(UnsafeByteOperations.unsafeWrap(bytes)))
                .setType(RaftClientRequest.writeRequestType())
                .build();
        CompletableFuture<RaftClientReply> reply;
        try {
            reply = server.submitClientRequestAsync(request);
        } catch (IOException | RuntimeException e) {
            failed.accept(e);
            return;
        }
        reply.whenComplete((answer, failure) -> {
            if (failure != null) {
                failed.accept(Failures.cause(failure));
            } else if (answer.getException() != null) {
                failed.accept(answer.getException());
            }
        });
    }

    /** Deletes the log up to the snapshot reported by the {@link RatisStateMachine}. */
    void purge() throws IOException {
        ask(
                server.snapshotManagementAsync(SnapshotManagementRequest.newCreate(
                        client, server.getId(), group, calls.incrementAndGet(), SNAPSHOT_TIMEOUT_MS, 1)),
                SNAPSHOT_TIMEOUT_MS,
                "cannot truncate the log");
    }

    /** Sets the members. Blocks until the change is committed. */
    void setMembers(List<RaftPeer> peers, long timeoutMs) throws IOException {
        ask(
                server.setConfigurationAsync(
                        new SetConfigurationRequest(client, server.getId(), group, calls.incrementAndGet(), peers)),
                timeoutMs,
                "cannot change the members");
    }

    /** Transfers leadership to {@code successor}. Blocks until that is done; no entry may be written meanwhile. */
    void transfer(RaftPeerId successor) throws IOException {
        ask(
                server.transferLeadershipAsync(new TransferLeadershipRequest(
                        client, server.getId(), group, calls.incrementAndGet(), successor, HAND_OVER_TIMEOUT_MS)),
                2 * HAND_OVER_TIMEOUT_MS,
                "cannot transfer leadership to member '" + successor + "'");
    }

    /**
     * Starts an election immediately, as if the leader {@code gone} had requested it.
     *
     * @return false if {@code gone} does not lead any more, or this member is not a follower
     */
    boolean startElection(String gone) throws IOException {
        TermIndex last = division().getRaftLog().getLastEntryTermIndex();
        if (last == null) {
            return false;
        }
        return server.startLeaderElection(StartLeaderElectionRequestProto.newBuilder()
                        .setServerRequest(RaftRpcRequestProto.newBuilder()
                                .setRequestorId(RaftPeerId.valueOf(gone).toByteString())
                                .setReplyId(server.getId().toByteString())
                                .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(group)))
                        .setLeaderLastEntry(last.toProto())
                        .build())
                .getServerReply()
                .getSuccess();
    }

    /**
     * If this member leads, transfers leadership to the member with most of the log. Waits until the new leader has
     * committed its first entry: it may not have contact with the others yet, or they may be far behind, and then it
     * has no majority without this member.
     */
    void handOver() {
        try {
            if (!begun || !division().getInfo().isLeader()) {
                return;
            }
            CompletableFuture<@Nullable Void> succeeded =
                    machine.termAfter(division().getInfo().getCurrentTerm());
            Optional<Followers.Follower> successor = Followers.successor(division());
            if (successor.isPresent()) {
                transfer(successor.get().id());
                succeeded.get(SUCCEED_TIMEOUT_MS, TimeUnit.MILLISECONDS);
            }
        } catch (IOException | LogException e) {
            LOG.warn("stopping without transferring leadership; the other members will elect a leader", e);
        } catch (ExecutionException | TimeoutException e) {
            LOG.warn("stopping before the next leader has committed an entry", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void ask(CompletableFuture<RaftClientReply> reply, long timeoutMs, String failed)
            throws IOException {
        try {
            RaftClientReply answer = reply.get(timeoutMs, TimeUnit.MILLISECONDS);
            if (answer.getException() != null) {
                throw new IOException(failed + ": " + answer.getException().getMessage(), answer.getException());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(failed + ": interrupted", e);
        } catch (ExecutionException e) {
            throw new IOException(failed + ": " + e.getCause(), e);
        } catch (TimeoutException e) {
            throw new IOException(failed + " within " + timeoutMs + " ms", e);
        }
    }

    @Override
    public void close() throws IOException {
        CompletableFuture<@Nullable Void> closed = new CompletableFuture<>();
        RaftLog.daemon("log-close", () -> {
                    try (loops) {
                        server.close();
                        closed.complete(null);
                    } catch (IOException | RuntimeException e) {
                        closed.completeExceptionally(e);
                    }
                })
                .start();
        for (long waitedMs = 0; ; waitedMs += CLOSE_LOOK_MS) {
            try {
                closed.get(CLOSE_LOOK_MS, TimeUnit.MILLISECONDS);
                return;
            } catch (TimeoutException e) {
                if (isLogClosed()) {
                    machine.wakeSegmentWriter();
                }
                if (waitedMs >= CONNECTIONS_TIMEOUT_MS) {
                    loops.closeConnections();
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException("interrupted while closing", e);
            } catch (ExecutionException e) {
                throw new IOException("cannot close Ratis: " + e.getCause(), e);
            }
        }
    }

    private boolean isLogClosed() {
        try {
            return !division().getRaftLog().isOpened();
        } catch (IllegalStateException | LogException e) {
            LOG.debug("the log was never opened", e);
            return false;
        }
    }
}
