package io.slipway.universe.cassandra.cluster;

import io.slipway.client.json.Json;
import io.slipway.universe.discovery.operation.NodeOperation;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Warns while any node has a {@link RepairMark}, since the leader asks only one. One thread tells it what it sees; any
 * may ask.
 */
public final class RepairNeed {
    /** Cassandra's {@code max_hint_window}, less two intervals between looks. */
    private static final Duration HINTED = Duration.ofHours(3).minusMinutes(2);

    private final RepairMark mark;
    private final String service;
    private final Map<String, Instant> downSince = new HashMap<>();
    private volatile boolean ofOthers;

    /** @param app the id of this node's app */
    public RepairNeed(RepairMark mark, String app) {
        this.mark = mark;
        this.service = app.replaceFirst("^/", "");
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

    /** Returns the operation {@code repair}, which now removes the mark when it has covered all keyspaces. */
    public NodeOperation endedBy(NodeOperation repair) {
        return (values, progress) -> {
            String result = repair.run(values, progress);
            if (values.getOrDefault("keyspace", "").isBlank()) {
                mark.set(false);
            }
            return result;
        };
    }

    /** The report {@code show-warnings}. */
    public String warnings() {
        String warning = "reads can miss acknowledged rows, because a node has lost its data or was down for three"
                + " hours; when all nodes serve, run 'slipway service " + service + " plan start repair'";
        return Json.object()
                .with("warnings", Json.texts(ofOthers || mark.isDue() ? List.of(warning) : List.of()))
                .toString();
    }
}
