package io.slipway.simulation.log;

import io.slipway.runtime.testing.SimulatedLoop;
import java.time.Duration;
import java.util.Arrays;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** All members of one log with their network, disks and {@link LogChecker}. */
public final class LogGroup {
    private final @Nullable LogMember[] members;
    private final @Nullable SimulatedLoop[] loops;
    private final LogDisk[] disks;
    private final PeerNetwork mail;
    private final RandomGenerator random;
    private final LogChecker checker = new LogChecker();
    private final Settings settings;
    private CrashPoints crashPoints = CrashPoints.NONE;

    /**
     * The settings of the log.
     *
     * @param flushTime the duration of the next flush of a member's disk
     * @param snapshotEvery the number of entries between snapshots
     * @param maxAppendBytes the maximum size of an append; components split longer ones
     * @param flaw the injected bug
     * @param onFailure called with a member whose process must exit because its log failed
     */
    public record Settings(
            IntFunction<Duration> flushTime, int snapshotEvery, int maxAppendBytes, Flaw flaw, IntConsumer onFailure) {}

    public LogGroup(int size, PeerNetwork mail, RandomGenerator random, Settings settings) {
        this.members = new LogMember[size];
        this.loops = new SimulatedLoop[size];
        this.disks = new LogDisk[size];
        Arrays.setAll(disks, i -> new LogDisk());
        this.mail = mail;
        this.random = random;
        this.settings = settings;
    }

    /** Starts a process of member {@code id} with the data on its disk. */
    public LogMember open(int id, SimulatedLoop loop) {
        LogMember member = new LogMember(id, this, loop, disks[id]);
        members[id] = member;
        loops[id] = loop;
        return member;
    }

    /** Another log, whose members all begin with what this member has on its disk now. */
    public LogGroup copyOf(int member) {
        LogGroup copy = new LogGroup(size(), mail, random, settings);
        Arrays.setAll(copy.disks, i -> disks[member].copy());
        return copy;
    }

    /** Sets the callback for every step of every member. */
    public void setCrashPoints(CrashPoints crashPoints) {
        this.crashPoints = crashPoints;
    }

    public LogChecker checker() {
        return checker;
    }

    public PeerNetwork peerNetwork() {
        return mail;
    }

    int size() {
        return disks.length;
    }

    RandomGenerator random() {
        return random;
    }

    Flaw flaw() {
        return settings.flaw();
    }

    int maxAppendBytes() {
        return settings.maxAppendBytes();
    }

    int snapshotEvery() {
        return settings.snapshotEvery();
    }

    Duration flushTime(int member) {
        return settings.flushTime().apply(member);
    }

    CrashPoints crashPoints() {
        return crashPoints;
    }

    void failed(int member) {
        settings.onFailure().accept(member);
    }

    void send(int from, int to, Message message) {
        mail.send(from, to, () -> {
            LogMember member = members[to];
            SimulatedLoop loop = loops[to];
            if (member != null && loop != null && !loop.isCrashed()) {
                loop.execute(() -> member.received(message));
            }
        });
    }
}
