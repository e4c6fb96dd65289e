package io.slipway.replication.raft;

import io.slipway.replication.LogException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts an election as soon as the leader's process has ended, without waiting for the time-out.
 *
 * <p>Each follower keeps a call open to the leader. If the call ends and the leader's port refuses connections, the
 * machine runs but the process does not. Lost networks, power failures and paused processes look different and are left
 * to Raft's time-outs. Because a port can be blocked for a single member, a majority must have noticed the end of the
 * leader before a member starts an election. The members do so one after the other, so that they do not split the
 * votes. An unnecessary election only costs a change of leader: it follows Raft's rules like any other.
 *
 * <p>Runs on its own thread, which sleeps while the leader runs.
 */
final class FastFailover implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(FastFailover.class);

    /** Longer than an election, so that the next member knows the result before its turn. */
    private static final long TURN_MS = 400;

    /** The interval for checking a port that is about to close, and members that are about to notice. */
    private static final long LOOK_MS = 25;

    /** The maximum number of checks; after that, the time-outs apply. */
    private static final int LOOKS = 20;

    private static final long ANSWER_MS = 250;

    /** The pause before connecting to the leader again. */
    private static final long REST_MS = 2_000;

    private final RaftLogConfig config;
    private final Members members;
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(task -> RaftLog.daemon("log-succession", task));
    private LivenessService.@Nullable Client line;
    private volatile String missed = "";

    /** The members, as this one knows them. */
    interface Members {
        /** All members, including this one. */
        List<RaftLogConfig.Member> all();

        /** The id of the leader; empty if unknown. */
        Optional<String> leader();

        /** Makes this member start an election to replace {@code gone}; false if it cannot. */
        boolean startElection(String gone) throws IOException;
    }

    FastFailover(RaftLogConfig config, Members members) {
        this.config = config;
        this.members = members;
    }

    /** Whether this member has noticed that the process of {@code member} has ended. */
    boolean considersDead(String member) {
        return missed.equals(member);
    }

    /** {@code leader} is the new leader. Thread-safe; returns immediately. */
    void leads(String leader) {
        if (config.isNetworked()) {
            later(0, () -> watch(leader));
        }
    }

    private void watch(String leader) {
        missed = "";
        closeConnection();
        if (leader.equals(config.self())) {
            return;
        }
        Optional<RaftLogConfig.Member> found = members.all().stream()
                .filter(member -> member.id().equals(leader) && member.port() > 0)
                .findFirst();
        if (found.isPresent()) {
            RaftLogConfig.Member member = found.get();
            LivenessService.Client opened = new LivenessService.Client(member, config.tls());
            line = opened;
            opened.stay(config.self(), () -> later(0, () -> connectionLost(opened, member, LOOKS)));
        }
    }

    private void closeConnection() {
        LivenessService.Client open = line;
        line = null;
        if (open != null) {
            open.close();
        }
    }

    private void connectionLost(LivenessService.Client broke, RaftLogConfig.Member leader, int looks) {
        if (line != broke) {
            return; // another member leads
        }
        if (isRefused(leader)) {
            missed = leader.id();
            LOG.info("the process of the leader, member '{}' at {}, has ended", leader.id(), leader.address());
            later(TURN_MS * turn(leader.id()), () -> startElection(broke, leader, LOOKS));
        } else if (looks > 0) {
            later(LOOK_MS, () -> connectionLost(broke, leader, looks - 1));
        } else {
            later(REST_MS, () -> watchAgain(broke, leader));
        }
    }

    private void watchAgain(LivenessService.Client broke, RaftLogConfig.Member leader) {
        if (line == broke) {
            watch(leader.id());
        }
    }

    /** The order in which the remaining members start an election. */
    private int turn(String gone) {
        return (int) members.all().stream()
                .map(RaftLogConfig.Member::id)
                .filter(id -> !id.equals(gone) && id.compareTo(config.self()) < 0)
                .count();
    }

    private void startElection(LivenessService.Client broke, RaftLogConfig.Member gone, int looks) {
        if (line != broke || !members.leader().orElse(gone.id()).equals(gone.id())) {
            return; // another member leads
        }
        if (isDeadForMajority(gone.id())) {
            try {
                LOG.info("starting an election: {}", members.startElection(gone.id()));
            } catch (IOException | LogException e) {
                LOG.warn("cannot start an election; one will follow after the time-out", e);
            }
        } else if (looks > 0) {
            later(LOOK_MS, () -> startElection(broke, gone, looks - 1));
        }
    }

    private boolean isDeadForMajority(String gone) {
        List<RaftLogConfig.Member> all = members.all();
        int missing = 1;
        for (RaftLogConfig.Member member : all) {
            if (!member.id().equals(gone) && !member.id().equals(config.self()) && asksToo(member, gone)) {
                missing++;
            }
        }
        return missing >= RatisMember.majority(all.size());
    }

    private boolean asksToo(RaftLogConfig.Member member, String gone) {
        try (LivenessService.Client asked = new LivenessService.Client(member, config.tls())) {
            return asked.considersDead(gone, ANSWER_MS);
        }
    }

    /** Only a running machine refuses connections; a lost one does not answer. */
    private static boolean isRefused(RaftLogConfig.Member member) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(member.host(), member.port()), (int) ANSWER_MS);
            return false;
        } catch (ConnectException e) {
            return String.valueOf(e.getMessage())
                    .contains("refused"); // other messages mean that there is no route; the JDK has no separate type
        } catch (IOException e) {
            return false;
        }
    }

    private void later(long delayMs, Runnable task) {
        try {
            thread.schedule(() -> guarded(task), delayMs, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            LOG.debug("the log was closed meanwhile", e);
        }
    }

    private static void guarded(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException e) {
            LOG.warn("cannot watch the leader; the time-outs still apply", e);
        }
    }

    @Override
    public void close() {
        later(0, () -> {
            closeConnection();
            thread.shutdownNow();
        });
    }
}
