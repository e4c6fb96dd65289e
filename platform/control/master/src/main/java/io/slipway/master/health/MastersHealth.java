package io.slipway.master.health;

import io.slipway.replication.LogException;
import io.slipway.replication.raft.MemberStatus;
import io.slipway.replication.raft.RaftLog;
import io.slipway.runtime.health.UnitHealth;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** The health of this master, and of the others as far as its log knows it. Thread-safe. */
public final class MastersHealth {
    private static final long SILENT_MS = 10_000;
    private static final long DISK_RESERVE_MAX = 2L << 30;
    private static final long MIB = 1 << 20;
    private static final UnitHealth.Unit LOG = new UnitHealth.Unit(
            "slipway-log", "Slipway Log", "Stores the state of the cluster on the disks of a majority of the masters");
    private static final UnitHealth.Unit DISK = new UnitHealth.Unit(
            "slipway-master-disk", "Master Disk", "Checks that there is enough free disk space for the log");

    private final String self;
    private final String hostname;
    private final Path folder;
    private final RaftLog log;
    private final Supplier<List<UnitHealth>> components;

    /**
     * @param self its id among the members of the log
     * @param folder on the disk of the log
     * @param components the health of the other components of this master
     */
    public MastersHealth(
            String self, String hostname, Path folder, RaftLog log, Supplier<List<UnitHealth>> components) {
        this.self = self;
        this.hostname = hostname;
        this.folder = folder;
        this.log = log;
        this.components = components;
    }

    /** All masters, this one first. */
    public List<NodeHealth> masters() {
        List<MemberStatus> members = members();
        List<UnitHealth> units = new ArrayList<>(components.get());
        units.add(log(members));
        units.add(disk());
        List<NodeHealth> masters = new ArrayList<>();
        boolean leads = members.stream().anyMatch(member -> isOwn(member) && isLeader(member));
        masters.add(new NodeHealth(leads, "master", hostname, hostname, "", units));
        for (MemberStatus member : members) {
            if (!isOwn(member)) {
                String host = member.member().host();
                masters.add(new NodeHealth(isLeader(member), "master", host, host, "", List.of(other(member))));
            }
        }
        return masters;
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
            return LOG.unwell(source + "has not responded for " + member.silentMs() / 1000
                    + " s; check that it and the network are up");
        }
        return LOG.well(source
                + (isLeader(member) ? "leader" : "follower")
                + (member.lag() > 0 ? ", " + member.lag() + " entries behind" : ""));
    }

    private UnitHealth disk() {
        try {
            FileStore store = Files.getFileStore(folder);
            long left = store.getUsableSpace();
            long wanted = Math.min(store.getTotalSpace() / 20, DISK_RESERVE_MAX);
            String state = left / MIB + " MiB of " + store.getTotalSpace() / MIB + " MiB are free";
            return left < wanted
                    ? DISK.unwell(state + ", expected at least " + wanted / MIB + " MiB; the log fails on a full disk")
                    : DISK.well(state);
        } catch (IOException e) {
            return DISK.unwell("the disk of " + folder + " cannot be read: " + e);
        }
    }
}
