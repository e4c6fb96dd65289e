package io.slipway.master.health;

import io.slipway.http.HealthPage;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpTransport;
import io.slipway.http.NetworkTransport;
import io.slipway.json.Json;
import io.slipway.replication.LogException;
import io.slipway.replication.raft.MemberStatus;
import io.slipway.replication.raft.RaftLog;
import io.slipway.runtime.health.Problem;
import io.slipway.runtime.health.Space;
import io.slipway.runtime.health.UnitHealth;
import io.slipway.runtime.loop.Failures;
import io.slipway.runtime.time.Clock;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The health of this master, and of the others as they and the log report it. Thread-safe. */
public final class MastersHealth implements ClusterHealth.Masters {
    private static final long SILENT_MS = 10_000;
    private static final String LOOK = "ssh " + Problem.THIS_NODE + " systemctl status slipway-master";
    private static final long MIB = 1 << 20;
    private static final UnitHealth.Unit LOG = new UnitHealth.Unit(
            "slipway-log", "Slipway Log", "Stores the state of the cluster on the disks of a majority of the masters");
    private static final UnitHealth.Unit DISK = new UnitHealth.Unit(
            "slipway-master-disk", "Master Disk", "Checks that there is enough free disk space for the log");

    private final String self;
    private final String hostname;
    private final Path folder;
    private final RaftLog log;
    private final Clock clock;
    private final Supplier<List<UnitHealth>> components;
    private final Function<String, Optional<HttpTransport>> doors;

    /**
     * @param self its id among the members of the log
     * @param folder on the disk of the log
     * @param components the health of the other components of this master
     * @param doors reaches the front door of another member; empty while its address is not known
     */
    public MastersHealth(
            String self,
            String hostname,
            Path folder,
            RaftLog log,
            Supplier<List<UnitHealth>> components,
            Function<String, Optional<HttpTransport>> doors,
            Clock clock) {
        this.clock = clock;
        this.doors = doors;
        this.self = self;
        this.hostname = hostname;
        this.folder = folder;
        this.log = log;
        this.components = components;
    }

    @Override
    public List<NodeHealth> known() {
        List<MemberStatus> members = members();
        return Stream.concat(
                        Stream.of(own(members)),
                        others(members).map(member -> node(member, List.of(other(member)), false)))
                .toList();
    }

    @Override
    public CompletableFuture<List<NodeHealth>> ask() {
        List<MemberStatus> members = members();
        List<CompletableFuture<NodeHealth>> asked =
                others(members).map(this::ask).toList();
        return CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new))
                .thenApply(done -> Stream.concat(
                                Stream.of(own(members)), asked.stream().map(CompletableFuture::join))
                        .toList());
    }

    private CompletableFuture<NodeHealth> ask(MemberStatus member) {
        UnitHealth seen = other(member);
        Optional<HttpTransport> door = doors.apply(member.member().id());
        if (!seen.healthy() || door.isEmpty()) {
            return CompletableFuture.completedFuture(node(member, List.of(seen), false));
        }
        return door.get()
                .send(HttpRequest.get("/system/health/v1"))
                .thenApply(page -> page.status() == 200
                        ? node(member, ReportedUnits.read(Json.parse(page.body())), true)
                                .withClock(HealthPage.clockAhead(page, clock.now()))
                        : silent(member, "status " + page.status()))
                .exceptionally(failure -> {
                    NodeHealth down = silent(member, Failures.cause(failure).toString());
                    return NetworkTransport.isAboutCertificate(failure) ? down.behindCertificate() : down;
                })
                .completeOnTimeout(
                        silent(member, "no response in time"), ClusterHealth.ANSWER_SECONDS, TimeUnit.SECONDS);
    }

    private static NodeHealth silent(MemberStatus member, String why) {
        String cause = "master '" + member.member().id() + "' does not report its health at its API port: " + why;
        return node(member, List.of(NodeHealth.down(LOG, cause, LOOK)), false);
    }

    private static NodeHealth node(MemberStatus member, List<UnitHealth> units, boolean answered) {
        String host = member.member().host();
        return new NodeHealth(isLeader(member), "master", host, host, "", units, answered);
    }

    private Stream<MemberStatus> others(List<MemberStatus> members) {
        return members.stream().filter(member -> !isOwn(member));
    }

    private NodeHealth own(List<MemberStatus> members) {
        List<UnitHealth> units = new ArrayList<>(components.get());
        units.add(log(members));
        units.add(disk());

        boolean leads = members.stream().anyMatch(member -> isOwn(member) && isLeader(member));
        return new NodeHealth(leads, "master", hostname, hostname, "", units);
    }

    private List<MemberStatus> members() {
        try {
            return log.members();
        } catch (LogException e) {
            return List.of(); // the log's unit reports that
        }
    }

    private boolean isOwn(MemberStatus member) {
        return member.member().id().equals(self);
    }

    private static boolean isLeader(MemberStatus member) {
        return member.role() == MemberStatus.Role.LEADER;
    }

    private UnitHealth log(List<MemberStatus> members) {
        if (members.isEmpty()) {
            return LOG.unwell("the log is not open");
        }
        if (members.stream().noneMatch(MastersHealth::isLeader)) {
            return LOG.unwell("there is no leader; " + (members.size() / 2 + 1) + " of " + members.size()
                    + " members must be up and able to reach each other");
        }
        MemberStatus own = members.stream().filter(this::isOwn).findFirst().orElse(members.get(0));
        return LOG.well((isLeader(own) ? "leader" : "follower") + " in term " + own.term() + ", has " + own.lastIndex()
                + " entries");
    }

    private static UnitHealth other(MemberStatus member) {
        String source = "as seen by the master that answers this request: ";
        if (member.silentMs() > SILENT_MS) {
            return NodeHealth.down(
                    LOG,
                    "master '" + member.member().id() + "' has not responded for " + member.silentMs() / 1000
                            + " s; check that it and the network are up",
                    LOOK);
        }
        return LOG.well(source
                + (isLeader(member) ? "leader" : "follower")
                + (member.lag() > 0 ? ", " + member.lag() + " entries behind" : ""));
    }

    private UnitHealth disk() {
        try {
            Space disk = Space.ofDisk(folder);
            long wanted = disk.reserveBytes();
            String state = disk.freeBytes() / MIB + " MiB of " + disk.sizeBytes() / MIB + " MiB are free";
            UnitHealth health = disk.freeBytes() < wanted
                    ? DISK.unwell(state + ", expected at least " + wanted / MIB + " MiB; the log fails on a full disk")
                    : DISK.well(state);
            return health.withSpaces(List.of(disk));
        } catch (IOException e) {
            return DISK.unwell("the disk of " + folder + " cannot be read: " + e);
        }
    }
}
