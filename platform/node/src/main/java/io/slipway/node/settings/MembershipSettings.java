package io.slipway.node.settings;

import io.slipway.node.process.Home;
import io.slipway.node.process.LocalAddress;
import io.slipway.replication.raft.RaftLogConfig;
import io.slipway.replication.raft.RaftLogConfig.Member;
import io.slipway.runtime.config.Problems;
import io.slipway.runtime.config.Values;
import io.slipway.settings.MasterKeys;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The settings of a master about the members of the replicated log.
 *
 * @param self this master's id
 * @param members all masters of a new cluster; for a master that joins, at least itself; empty for a single master
 * @param joining whether this master waits for the others to add it, instead of creating a new cluster
 * @param cluster the id of the cluster
 * @param electionTimeout how long this master waits for a silent leader at least
 */
public record MembershipSettings(
        String self, List<Member> members, boolean joining, String cluster, Duration electionTimeout) {
    /** A file in a home with a restored backup: its master started alone, whatever {@code members} says. */
    public static final String RESTORED = "restored";

    /** Copies the list. */
    public MembershipSettings {
        members = List.copyOf(members);
    }

    /** A single master that no other can join. */
    public static MembershipSettings single() {
        return new MembershipSettings(
                "1", List.of(), false, RaftLogConfig.DEFAULT_CLUSTER, RaftLogConfig.ELECTION_TIMEOUT);
    }

    /** Reads them and adds everything that is wrong to {@code problems}. */
    static MembershipSettings of(Values values, ListenSettings listen, Problems problems) {
        MembershipSettings settings = new MembershipSettings(
                values.get(MasterKeys.MEMBER_ID),
                values.get(MasterKeys.MEMBERS).stream()
                        .map(one -> new Member(one.id(), one.host(), one.port()))
                        .toList(),
                values.get(MasterKeys.JOIN),
                values.get(MasterKeys.CLUSTER_ID),
                // A master without members has no elections, and must stay equal to single().
                values.get(MasterKeys.MEMBERS).isEmpty()
                        ? RaftLogConfig.ELECTION_TIMEOUT
                        : values.get(MasterKeys.ELECTION_TIMEOUT));
        settings.check(listen, problems);
        return settings;
    }

    private void check(ListenSettings listen, Problems problems) {
        if (members.isEmpty()) {
            problems.check(
                    !joining, "join = true: members is missing; set members = " + self + "@host:port, this master");
            return;
        }
        Set<String> ids = new HashSet<>();
        Set<String> addresses = new HashSet<>();
        for (Member member : members) {
            problems.check(
                    ids.add(member.id()), "members: the id '" + member.id() + "' is given twice; each needs its own");
            problems.check(
                    addresses.add(member.address()),
                    "members: the address " + member.address() + " is given twice; each master needs its own");
        }
        int size = members.size();
        problems.check(
                joining || size == 1 || size == 3 || size == 5,
                "members: a cluster cannot be created with " + size + " masters; expected 1, 3 or 5"
                        + (size % 2 == 0 && size < 6
                                ? ", since " + size + " masters tolerate no more failures than " + (size - 1) + " do"
                                : ""));
        Optional<Member> own = own();
        problems.check(
                own.isPresent(),
                "member-id = " + self + ": is not in members ("
                        + String.join(", ", ids.stream().sorted().toList())
                        + "); expected the id of this master there");
        own.ifPresent(member -> check(member, listen, problems));
    }

    private static void check(Member own, ListenSettings listen, Problems problems) {
        problems.check(
                !own.host().equals("0.0.0.0") && !own.host().equals("::"),
                "members: " + own.host() + " of '" + own.id() + "' means every address of this machine; expected the"
                        + " one that the other masters can reach");
        problems.check(
                own.port() != listen.port() || !own.host().equals(listen.host()),
                "members: " + own.address() + " of '" + own.id() + "' is also the address of this master's API port;"
                        + " the log needs its own port");
    }

    /** Why this master cannot listen for the others now; empty if it can, or is a single master. */
    public Optional<String> problemWithAddress() {
        return host().flatMap(LocalAddress::problem)
                .map(why -> "members: address of this master, '" + self + "': " + why + "; correct it, or member-id");
    }

    private Optional<Member> own() {
        return members.stream().filter(member -> member.id().equals(self)).findFirst();
    }

    /** The host at which the other masters reach this one; empty for a single master. */
    Optional<String> host() {
        return own().map(Member::host);
    }

    /** Whether there can be other masters. */
    public boolean isReplicated() {
        return !members.isEmpty();
    }

    /** The same for a home into which a backup is restored. */
    public MembershipSettings restored() {
        return new MembershipSettings(self, own().map(List::of).orElse(List.of()), false, cluster, electionTimeout);
    }

    /** The log in {@code home}. @throws io.slipway.runtime.config.ConfigException when the settings are not valid */
    public RaftLogConfig log(Home home) {
        boolean restored = Files.exists(home.resolve(RESTORED));
        return (restored ? restored() : this).log(home.resolve("log"));
    }

    /** The log in {@code folder}. @throws io.slipway.runtime.config.ConfigException when the settings are not valid */
    public RaftLogConfig log(Path folder) {
        Member own = own().orElse(new Member(self, "127.0.0.1", 0));
        RaftLogConfig log = joining
                ? RaftLogConfig.joining(folder, cluster, own)
                : RaftLogConfig.founding(folder, cluster, self, members.isEmpty() ? List.of(own) : members);
        return log.withElectionTimeout(electionTimeout);
    }
}
