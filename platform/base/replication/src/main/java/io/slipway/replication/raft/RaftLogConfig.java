package io.slipway.replication.raft;

import io.slipway.runtime.config.Problems;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The configuration of a log member.
 *
 * @param folder the member's own folder; created if necessary
 * @param cluster the cluster's name, which is permanent; folders and members of other clusters are refused
 * @param self this member's id, one of {@code members}; permanent
 * @param members the founders: 1, 3 or 5. Once the log exists it has its own list of members, and this one only says
 *     where this member listens
 * @param joining if the folder is empty: do not start a log, but wait until a cluster adds this member and sends its
 *     log. For all members except the founders, and for a founder that lost its disk
 * @param snapshotAfterBytes the log size after which a snapshot is taken; default 8 MiB
 * @param startTimeout the maximum duration of {@link RaftLog#start}; default 60 s
 * @param tls authenticates members; by default, everyone who can reach the port is accepted
 * @param cipher has the keys of an encrypted log; a new log is encrypted if it has any
 * @param electionTimeout how long a follower waits for its leader at least; not below {@link #ELECTION_TIMEOUT}
 */
public record RaftLogConfig(
        Path folder,
        String cluster,
        String self,
        List<Member> members,
        boolean joining,
        long snapshotAfterBytes,
        Duration startTimeout,
        Optional<LogTls> tls,
        LogCipher cipher,
        Duration electionTimeout) {
    /** The default name of the cluster. */
    public static final String DEFAULT_CLUSTER = "slipway";

    /**
     * The default and shortest election time-out. It is longer than a flush on a busy disk takes; a shorter one would
     * replace leaders that wait for their disk. Leaders rely on it for reads, whatever the other members have set.
     */
    public static final Duration ELECTION_TIMEOUT = Duration.ofMillis(1500);

    private static final long SNAPSHOT_AFTER_BYTES = 8 * 1024 * 1024;
    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);
    private static final Set<Integer> SIZES = Set.of(1, 3, 5);

    /**
     * A member.
     *
     * @param id letters, digits and dashes; permanent, and never reused for another member
     * @param host where it listens and the others reach it
     * @param port the same; 0 for a single member that no other will ever join, which then opens no port
     */
    public record Member(String id, String host, int port) {
        /** The member {@code id} at {@code host:port}; a single member without a port can have no address. */
        static Member at(String id, String address) {
            int colon = address.lastIndexOf(':');
            if (colon < 0) {
                return new Member(id, address, 0);
            }
            return new Member(id, address.substring(0, colon), Integer.parseInt(address.substring(colon + 1)));
        }

        /** The address as {@code host:port}. */
        public String address() {
            return host + ":" + port;
        }
    }

    /** @throws io.slipway.runtime.config.ConfigException with all problems */
    public RaftLogConfig {
        members = List.copyOf(members);
        Problems problems = new Problems();
        problems.check(
                cluster.matches("[A-Za-z0-9._-]{1,64}"),
                "cluster '" + cluster + "': expected 1 to 64 letters, digits, dots, dashes and underscores");
        problems.check(
                SIZES.contains(members.size()),
                members.size() + " members: expected 1, 3 or 5, so that a majority remains without 0, 1 or 2 of them");
        Set<String> ids = new HashSet<>();
        Set<String> addresses = new HashSet<>();
        for (Member member : members) {
            check(problems, member, members.size() > 1 || joining);
            problems.check(ids.add(member.id), "member id '" + member.id + "' is used twice");
            problems.check(
                    addresses.add(member.address()), "address '" + member.address() + "' is used for two members");
        }
        problems.check(ids.contains(self), "self '" + self + "' is not among the members");
        problems.check(snapshotAfterBytes > 0, "snapshot-after-bytes " + snapshotAfterBytes + ": expected 1 or more");
        problems.check(
                electionTimeout.compareTo(ELECTION_TIMEOUT) >= 0,
                "election-timeout " + electionTimeout.toMillis() + "ms: expected 1500ms or more");
        problems.throwIfAny();
    }

    /** Adds what is wrong with a member of a log with several members to {@code problems}. */
    static void check(Problems problems, Member member, boolean networked) {
        problems.check(
                member.id.matches("[A-Za-z0-9-]{1,64}"),
                "member id '" + member.id + "': expected 1 to 64 letters, digits and dashes");
        problems.check(!member.host.isBlank(), "member '" + member.id + "' has no host");
        problems.check(
                member.port >= (networked ? 1 : 0) && member.port <= 65535,
                "port " + member.port + " of member '" + member.id + "': expected 1 to 65535");
    }

    /** Without TLS. */
    public RaftLogConfig(
            Path folder,
            String cluster,
            String self,
            List<Member> members,
            boolean joining,
            long snapshotAfterBytes,
            Duration startTimeout) {
        this(
                folder,
                cluster,
                self,
                members,
                joining,
                snapshotAfterBytes,
                startTimeout,
                Optional.empty(),
                LogCipher.NONE,
                ELECTION_TIMEOUT);
    }

    /** A single member without a port, with the defaults. */
    public static RaftLogConfig single(Path folder) {
        return founding(folder, DEFAULT_CLUSTER, "1", List.of(new Member("1", "127.0.0.1", 0)));
    }

    /** A founder, with the defaults. */
    public static RaftLogConfig founding(Path folder, String cluster, String self, List<Member> members) {
        return new RaftLogConfig(folder, cluster, self, members, false, SNAPSHOT_AFTER_BYTES, START_TIMEOUT);
    }

    /** A member that is, or will be, added to an existing log, with the defaults. */
    public static RaftLogConfig joining(Path folder, String cluster, Member self) {
        return new RaftLogConfig(folder, cluster, self.id, List.of(self), true, SNAPSHOT_AFTER_BYTES, START_TIMEOUT);
    }

    /** A copy with another snapshot size. */
    public RaftLogConfig withSnapshotAfterBytes(long bytes) {
        return new RaftLogConfig(
                folder, cluster, self, members, joining, bytes, startTimeout, tls, cipher, electionTimeout);
    }

    /** A copy with or without TLS. */
    public RaftLogConfig withTls(Optional<LogTls> spoken) {
        return new RaftLogConfig(
                folder,
                cluster,
                self,
                members,
                joining,
                snapshotAfterBytes,
                startTimeout,
                spoken,
                cipher,
                electionTimeout);
    }

    /** A copy with keys. */
    public RaftLogConfig withCipher(LogCipher keys) {
        return new RaftLogConfig(
                folder, cluster, self, members, joining, snapshotAfterBytes, startTimeout, tls, keys, electionTimeout);
    }

    /** A copy with another election time-out. */
    public RaftLogConfig withElectionTimeout(Duration time) {
        return new RaftLogConfig(
                folder, cluster, self, members, joining, snapshotAfterBytes, startTimeout, tls, cipher, time);
    }

    /** This member itself. */
    public Member own() {
        return members.stream()
                .filter(member -> member.id.equals(self))
                .findFirst()
                .orElseThrow();
    }

    /** Whether other members can reach this one. */
    boolean isNetworked() {
        return own().port > 0;
    }
}
