package io.slipway.membership;

import io.slipway.replication.LogException;
import io.slipway.replication.raft.MembersChange;
import io.slipway.replication.raft.RaftLogConfig.Member;
import io.slipway.runtime.events.EventLog;
import io.slipway.runtime.loop.EventLoop;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Writes changes of the masters to the event log: every committed change of the members, whoever caused it, and each
 * new leader that this master sees. Runs on the loop.
 */
public final class MembershipEvents {
    private static final Duration PERIOD = Duration.ofSeconds(1);

    private final LogMembership log;
    private final EventLog events;
    private @Nullable String leader;

    private MembershipEvents(LogMembership log, EventLog events) {
        this.log = log;
        this.events = events;
    }

    /**
     * Starts to listen for changes, and to check every second who is the leader.
     *
     * @param log not started yet
     */
    public static void start(EventLoop loop, LogMembership log, EventLog events) {
        MembershipEvents watch = new MembershipEvents(log, events);
        log.onMembersChange(change -> loop.execute(() -> watch.membersChanged(change)));
        loop.execute(() -> {
            EventLoop.Timer unused = loop.every(PERIOD, watch::checkLeader);
        });
    }

    private void checkLeader() {
        try {
            log.leader().ifPresent(this::leaderSeen);
        } catch (LogException e) {
            return; // not open yet, or closed
        }
    }

    private void leaderSeen(String id) {
        if (!id.equals(leader)) {
            events.log("master-leads", "master", id, "before", leader == null ? "" : leader);
            leader = id;
        }
    }

    private void membersChanged(MembersChange change) {
        Map<String, String> removed = new HashMap<>(addresses(change.before()));
        addresses(change.after()).forEach((id, address) -> {
            String before = removed.remove(id);
            if (before == null) {
                events.log("master-added", "master", id, "address", address);
            } else if (!address.equals(before)) {
                events.log("master-moved", "master", id, "address", address);
            }
        });
        removed.forEach((id, address) -> events.log("master-removed", "master", id, "address", address));
    }

    private static Map<String, String> addresses(List<Member> members) {
        return members.stream().collect(Collectors.toMap(Member::id, Member::address, (a, b) -> b, TreeMap::new));
    }
}
