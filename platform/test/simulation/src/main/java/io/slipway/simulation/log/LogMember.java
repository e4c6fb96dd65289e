package io.slipway.simulation.log;

import io.slipway.replication.LogChannel;
import io.slipway.replication.LogException;
import io.slipway.replication.LogListener;
import io.slipway.replication.ReplicatedLog;
import io.slipway.runtime.loop.EventLoop;
import io.slipway.runtime.testing.SimulatedLoop;
import io.slipway.simulation.log.CrashPoints.Place;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A member of the log in one process.
 *
 * <p>States: follower; candidate (from follower, without contact to a leader for 1.5 to 3 s); leader (from candidate,
 * with the votes of a majority); stopped (crashed, closed or failed; a new process continues with its disk). The first
 * three become follower when they see a later term. A leader without contact to a majority for 3 s also becomes
 * follower.
 */
public final class LogMember implements ReplicatedLog {
    private static final Duration HEARTBEAT = Duration.ofMillis(400);
    private static final long ELECTION_TIMEOUT_MS = 1_500;
    private static final int MAX_BATCH = 64;

    private enum Role {
        FOLLOWER,
        CANDIDATE,
        LEADER,
        STOPPED
    }

    private final int id;
    private final LogGroup group;
    private final SimulatedLoop loop;
    private final LogDisk disk;
    private final Components components = new Components(this);
    private final MemberLog log = new MemberLog();
    private final long[] next;
    private final long[] matches;
    private final long[] heardNanos;
    private final Set<Integer> votes = new HashSet<>();
    private Role role = Role.FOLLOWER;
    private boolean started;
    private long term;
    private int vote = -1;
    private long committed;
    private long delivered;
    /** The term in which the components lead; -1 if they do not. */
    private long leadingTerm = -1;

    private long begin;
    private boolean flushing;
    private boolean pumping;
    private EventLoop.@Nullable Timer election;

    LogMember(int id, LogGroup group, SimulatedLoop loop, LogDisk disk) {
        this.id = id;
        this.group = group;
        this.loop = loop;
        this.disk = disk;
        this.next = new long[group.size()];
        this.matches = new long[group.size()];
        this.heardNanos = new long[group.size()];
    }

    @Override
    public LogChannel join(String name, LogListener listener) {
        if (started) {
            throw new IllegalStateException("cannot join '" + name + "': the log has already been started");
        }
        return components.join(name, listener);
    }

    @Override
    public void start() {
        disk.open();
        try {
            recover();
        } catch (LogException e) {
            disk.crash(0);
            throw e;
        }
    }

    private void recover() {
        components.refuseUnknown(disk.snapshot().states().keySet());
        components.refuseUnknown(
                disk.entries().values().stream().map(Entry::channel).toList());
        started = true;
        term = disk.term();
        vote = disk.vote();
        log.load(disk.snapshot(), disk.entries());
        committed = log.base();
        delivered = committed;
        components.restore(log.snapshot(), List.of());
        waitForLeader();
    }

    /** Hands leadership over if possible, completes pending writes, and stops. */
    @Override
    public void close() {
        handOver();
        if (!started || role == Role.STOPPED) {
            role = Role.STOPPED;
            return;
        }
        disk.flush(Integer.MAX_VALUE).forEach(Runnable::run);
        role = Role.STOPPED;
        leadingTerm = -1;
        disk.crash(Integer.MAX_VALUE);
        components.failPending();
    }

    /** Takes a snapshot of the components' states, unless an append is in progress. */
    public void takeSnapshot() {
        components.collectStates(this::saveSnapshot);
    }

    /** Asks the most up-to-date follower to start an election. */
    public void handOver() {
        if (role != Role.LEADER) {
            return;
        }
        int best = -1;
        for (int i = 0; i < group.size(); i++) {
            if (i != id && (best < 0 || matches[i] > matches[best])) {
                best = i;
            }
        }
        if (best >= 0) {
            send(best, new Message.TakeOver(term));
        }
    }

    /** The process crashes. Of the writes that were not flushed, the oldest {@code kept} survive. */
    public void crash(int kept) {
        if (started && role != Role.STOPPED) {
            role = Role.STOPPED;
            leadingTerm = -1;
            disk.crash(kept);
            components.stop();
        }
    }

    /** The disk fails a write. */
    public void failDisk() {
        fail(new LogException("the disk of member " + id + " failed a write", null));
    }

    void fail(LogException cause) {
        if (role != Role.STOPPED) {
            role = Role.STOPPED;
            leadingTerm = -1;
            disk.crash(0);
            components.fail(cause);
            group.failed(id);
        }
    }

    /** Whether its components lead. */
    public boolean leads() {
        return leadingTerm >= 0;
    }

    boolean leadsIn(long handleVoteRequest) {
        return leadingTerm >= 0 && leadingTerm == handleVoteRequest;
    }

    int id() {
        return id;
    }

    long delivered() {
        return delivered;
    }

    /** The last index of its log. */
    public long lastIndex() {
        return log.lastIndex();
    }

    /** The last index that it knows to be committed. */
    public long committed() {
        return committed;
    }

    /** The last index in its snapshot. */
    public long base() {
        return log.base();
    }

    LogChecker checker() {
        return group.checker();
    }

    int maxAppendBytes() {
        return group.maxAppendBytes();
    }

    Flaw flaw() {
        return group.flaw();
    }

    // Leading

    void append(Entry entry) {
        log.append(entry);
        disk.writeEntries(List.of(entry));
        if (!reach(Place.APPENDED)) {
            return;
        }
        long mine = term;
        whenWritten(() -> written(mine, entry.index()));
        pump();
    }

    private void written(long inTerm, long index) {
        if (role == Role.LEADER && inTerm == term) {
            matches[id] = Math.max(matches[id], index);
            advanceCommit();
        }
    }

    /** Sends new entries, once for all appended at the same time. */
    private void pump() {
        if (!pumping) {
            pumping = true;
            var unused = loop.schedule(Duration.ZERO, () -> {
                pumping = false;
                if (role == Role.LEADER) {
                    sendToFollowers(false);
                }
            });
        }
    }

    /** @param all whether to include followers that are up to date */
    private void sendToFollowers(boolean all) {
        for (int i = 0; i < group.size(); i++) {
            if (i != id && (all || next[i] <= lastIndex())) {
                sendToFollower(i);
            }
        }
        reach(Place.SENT);
    }

    private void sendToFollower(int follower) {
        long previous = next[follower] - 1;
        if (previous < log.base()) {
            send(follower, new Message.Install(term, id, log.snapshot()));
            reach(Place.SNAPSHOT_SENT);
            return;
        }
        List<Entry> batch = log.after(previous, MAX_BATCH);
        send(follower, new Message.Append(term, id, previous, log.termAt(previous), batch, committed));
        next[follower] += batch.size(); // the follower requests lost entries again
    }

    private void heartbeat(long inTerm) {
        if (role != Role.LEADER || inTerm != term) {
            return;
        }
        long now = loop.clock().nanoTime();
        int heard = 1;
        for (int i = 0; i < group.size(); i++) {
            heard += i != id && now - heardNanos[i] < 2 * ELECTION_TIMEOUT_MS * 1_000_000 ? 1 : 0;
        }
        if (heard <= group.size() / 2) {
            becomeFollower();
            return;
        }
        sendToFollowers(true);
        var unused = loop.schedule(HEARTBEAT, () -> heartbeat(inTerm));
    }

    /** Commits entries that are on the disks of a majority, if the last one is of this term. */
    private void advanceCommit() {
        long[] sorted = matches.clone();
        Arrays.sort(sorted);
        long everywhere = flaw() == Flaw.ACKNOWLEDGES_ALONE ? matches[id] : sorted[(sorted.length - 1) / 2];
        if (everywhere > committed && log.termAt(everywhere) == term) {
            commit(everywhere);
        }
    }

    private void becomeLeader() {
        role = Role.LEADER;
        cancelElection();
        checker().leads(id, term, lastIndex());
        if (!reach(Place.ELECTED)) {
            return;
        }
        Arrays.fill(next, lastIndex() + 1);
        Arrays.fill(matches, 0);
        Arrays.fill(heardNanos, loop.clock().nanoTime());
        begin = lastIndex() + 1;
        append(new Entry(begin, term, "", List.of()));
        long mine = term;
        var unused = loop.schedule(HEARTBEAT, () -> heartbeat(mine));
    }

    // Following

    private void becomeFollower() {
        role = Role.FOLLOWER;
        votes.clear();
        if (leadingTerm >= 0) {
            leadingTerm = -1;
            components.failPending();
            components.deliverToAll(LogListener::following);
            components.restore(log.snapshot(), log.upTo(delivered));
        }
        waitForLeader();
    }

    private void waitForLeader() {
        cancelElection();
        Duration timeout =
                Duration.ofMillis(ELECTION_TIMEOUT_MS + group.random().nextLong(ELECTION_TIMEOUT_MS));
        election = loop.schedule(timeout, this::startElection);
    }

    private void cancelElection() {
        if (election != null) {
            election.cancel();
            election = null;
        }
    }

    private void startElection() {
        if (role == Role.LEADER || role == Role.STOPPED) {
            return;
        }
        role = Role.CANDIDATE;
        votes.clear();
        term++;
        vote = id;
        disk.writeVote(term, vote);
        long mine = term;
        disk.afterwards(() -> {
            if (role == Role.CANDIDATE && term == mine && reach(Place.VOTED)) {
                long last = lastIndex();
                for (int i = 0; i < group.size(); i++) {
                    if (i != id) {
                        send(i, new Message.AskVote(term, id, last, log.termAt(last)));
                    }
                }
                addVote(id);
            }
        });
        flush();
        election = loop.schedule(
                Duration.ofMillis(ELECTION_TIMEOUT_MS + group.random().nextLong(ELECTION_TIMEOUT_MS)),
                this::startElection);
    }

    private void addVote(int voter) {
        votes.add(voter);
        if (role == Role.CANDIDATE && votes.size() > group.size() / 2) {
            becomeLeader();
        }
    }

    void received(Message message) {
        if (role == Role.STOPPED || !reach(Place.RECEIVED)) {
            return;
        }
        if (message.term() > term) {
            term = message.term();
            vote = -1;
            disk.writeVote(term, vote);
            becomeFollower();
            flush();
        }
        if (message instanceof Message.AskVote handleVoteRequest) {
            handleVoteRequest(handleVoteRequest);
        } else if (message instanceof Message.Vote given) {
            if (given.granted() && given.term() == term) {
                addVote(given.voter());
            }
        } else if (message instanceof Message.Append append) {
            handleAppend(append);
        } else if (message instanceof Message.Appended answer) {
            handleAppendResponse(answer);
        } else if (message instanceof Message.Install install) {
            handleInstall(install);
        } else if (message instanceof Message.TakeOver && message.term() == term) {
            startElection();
        }
    }

    private void handleVoteRequest(Message.AskVote handleVoteRequest) {
        long last = lastIndex();
        long lastTerm = log.termAt(last);
        boolean newer = handleVoteRequest.lastTerm() > lastTerm
                || (handleVoteRequest.lastTerm() == lastTerm && handleVoteRequest.lastIndex() >= last);
        boolean free = vote < 0 || vote == handleVoteRequest.candidate() || flaw() == Flaw.VOTES_TWICE;
        boolean granted = handleVoteRequest.term() == term && role == Role.FOLLOWER && newer && free;
        if (granted) {
            vote = handleVoteRequest.candidate();
            disk.writeVote(term, vote);
            waitForLeader();
        }
        long mine = term;
        disk.afterwards(() -> {
            if (!granted || reach(Place.VOTED)) {
                send(handleVoteRequest.candidate(), new Message.Vote(mine, id, granted));
            }
        });
        flush();
    }

    private void handleAppend(Message.Append append) {
        if (append.term() < term) {
            send(append.leader(), new Message.Appended(term, id, false, 0));
            return;
        }
        role = Role.FOLLOWER;
        waitForLeader();
        if (append.previous() > lastIndex()
                || (append.previous() >= log.base() && log.termAt(append.previous()) != append.previousTerm())) {
            long again = Math.max(committed, Math.min(lastIndex(), append.previous() - 1));
            send(append.leader(), new Message.Appended(term, id, false, again));
            return;
        }
        List<Entry> added = log.merge(append.entries());
        if (!added.isEmpty()) {
            disk.writeEntries(added);
        }
        long match = append.previous() + append.entries().size();
        answerWhenWritten(append.leader(), match);
        commit(Math.min(append.committed(), match));
    }

    private void answerWhenWritten(int leader, long match) {
        long mine = term;
        whenWritten(() -> send(leader, new Message.Appended(mine, id, true, match)));
    }

    private void whenWritten(Runnable action) {
        if (flaw() == Flaw.ACKNOWLEDGES_UNFLUSHED) {
            var unused = loop.schedule(Duration.ZERO, action);
        } else {
            disk.afterwards(action);
        }
        flush();
    }

    private void handleAppendResponse(Message.Appended answer) {
        if (role != Role.LEADER || answer.term() != term) {
            return;
        }
        int follower = answer.follower();
        heardNanos[follower] = loop.clock().nanoTime();
        if (answer.accepted()) {
            matches[follower] = Math.max(matches[follower], answer.matches());
            next[follower] = Math.max(next[follower], answer.matches() + 1);
            advanceCommit();
            if (role == Role.LEADER && next[follower] <= lastIndex()) {
                pump();
            }
        } else {
            next[follower] = Math.max(matches[follower], Math.min(answer.matches(), next[follower] - 1)) + 1;
            sendToFollower(follower);
        }
    }

    private void handleInstall(Message.Install install) {
        if (install.term() < term) {
            send(install.leader(), new Message.Appended(term, id, false, 0));
            return;
        }
        role = Role.FOLLOWER;
        waitForLeader();
        Snapshot given = install.snapshot();
        if (given.base() > committed) {
            disk.writeSnapshot(given, log.truncate(given));
            committed = given.base();
            delivered = committed;
            components.restore(given, List.of());
            if (!reach(Place.SNAPSHOT_RECEIVED)) {
                return;
            }
        }
        answerWhenWritten(install.leader(), Math.max(given.base(), committed));
    }

    // Both

    private void commit(long upTo) {
        committed = Math.max(committed, upTo);
        while (delivered < committed && role != Role.STOPPED) {
            Entry entry = log.get(delivered + 1);
            if (entry == null) {
                throw new AssertionError(
                        "member " + id + " has no entry " + (delivered + 1) + " and committed up to " + upTo);
            }
            delivered++;
            if (!reach(Place.COMMITTED)) {
                return;
            }
            checker().commits(id, entry);
            if (role == Role.LEADER && entry.index() >= begin) {
                committedOwn(entry);
            } else {
                components.deliver(entry);
            }
            if (delivered % group.snapshotEvery() == 0) {
                components.collectStates(this::saveSnapshot);
            }
        }
    }

    private void committedOwn(Entry entry) {
        if (entry.index() == begin) {
            leadingTerm = term;
            components.leading(term);
            return;
        }
        checker().acknowledges(entry);
        components.acknowledge(entry.index());
        reach(Place.ACKNOWLEDGED);
    }

    /** Saves a snapshot, unless the states contain entries that are not committed yet. */
    private void saveSnapshot(Map<String, Snapshot.State> states) {
        long base = Long.MAX_VALUE;
        long newest = 0;
        for (Snapshot.State state : states.values()) {
            base = Math.min(base, state.index());
            newest = Math.max(newest, state.index());
        }
        if (role == Role.STOPPED || newest > committed || base <= log.base()) {
            return;
        }
        Snapshot taken = new Snapshot(base, log.termAt(base), states);
        disk.writeSnapshot(taken, log.truncate(taken));
        if (reach(Place.SNAPSHOT_TAKEN)) {
            flush();
        }
    }

    private void flush() {
        if (flushing || role == Role.STOPPED || disk.waiting() == 0) {
            return;
        }
        flushing = true;
        int now = disk.waiting();
        var unused = loop.schedule(group.flushTime(id), () -> {
            flushing = false;
            if (role == Role.STOPPED) {
                return;
            }
            List<Runnable> due = disk.flush(now);
            if (reach(Place.FLUSHED)) {
                due.forEach(action -> {
                    if (role != Role.STOPPED) {
                        action.run();
                    }
                });
                flush();
            }
        });
    }

    private void send(int to, Message message) {
        if (role != Role.STOPPED) {
            group.send(id, to, message);
        }
    }

    /** Reports a step. Returns false if the member has crashed at it. */
    private boolean reach(Place place) {
        group.crashPoints().reached(id, place);
        return role != Role.STOPPED;
    }
}
