package io.slipway.universe.cassandra.cluster;

import io.slipway.universe.cassandra.maintenance.Parameters;
import io.slipway.universe.discovery.operation.NodeOperation;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Knows whether any node has a {@link RepairMark}, since the leader asks only one. One thread tells it what it sees;
 * any may ask.
 */
public final class RepairNeed {
    /** Cassandra's {@code max_hint_window}, less two intervals between looks. */
    private static final Duration HINTED = Duration.ofHours(3).minusMinutes(2);

    private final RepairMark mark;
    private final Map<String, Instant> downSince = new HashMap<>();
    private volatile boolean ofOthers;

    public RepairNeed(RepairMark mark) {
        this.mark = mark;
    }

    /** Takes the members that do not answer. After a while, nobody keeps the writes that they miss. */
    public void down(List<String> members, Instant now) {
        downSince.keySet().retainAll(members);
        members.forEach(member -> downSince.putIfAbsent(member, now));
        if (!mark.isDue() && downSince.values().stream().anyMatch(now.minus(HINTED)::isAfter)) {
            mark.set(true);
        }
    }

    /** Takes the reports of all other nodes. */
    public void reported(Collection<NodeReport> others) {
        ofOthers = others.stream().anyMatch(NodeReport::repairDue);
    }

    /** Returns the operation {@code repair}, which now removes the mark for the keyspaces that it has covered. */
    public NodeOperation endedBy(NodeOperation repair) {
        return (values, progress) -> {
            String result = repair.run(values, progress);
            mark.repaired(new Parameters("repair", values, "keyspace", "pod").list("keyspace"));
            return result;
        };
    }

    /** Whether this node has a mark, or another one had when it last reported. */
    boolean isDue() {
        return ofOthers || mark.isDue();
    }
}
