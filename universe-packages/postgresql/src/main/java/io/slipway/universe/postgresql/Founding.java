package io.slipway.universe.postgresql;

import io.slipway.client.json.Json;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides which node starts a new etcd when none has a quorum: at the first start, and when most nodes have new
 * addresses, as after a suspension. Two founders would be two primaries, so all nodes have to answer. Pure.
 */
final class Founding {
    /** Begins the rank of a restored copy, which sorts below that of all live data. */
    static final String COPY = "0 ";

    private Founding() {}

    /**
     * What a node has.
     *
     * @param cluster the etcd in which it can take part at its present address; empty if there is none
     * @param voters the size of the etcd in which it last was
     * @param rank see {@link DataFolders#rank}
     */
    record Report(int index, String cluster, int voters, String rank) {
        static Report of(Json json) {
            return new Report(
                    (int) json.get("index").number(-1),
                    json.get("cluster").text(""),
                    (int) json.get("voters").number(0),
                    json.get("rank").text(""));
        }

        Json json() {
            return Json.object()
                    .with("index", index)
                    .with("cluster", cluster)
                    .with("voters", voters)
                    .with("rank", rank);
        }
    }

    /**
     * Why this node must not found it.
     *
     * @param nodes how many the app has or should have, whichever is more
     * @param acceptLoss whether the user has given up the data of the other nodes
     */
    static Optional<String> obstacle(int self, int nodes, List<Report> reports, boolean acceptLoss, String service) {
        if (reports.size() < nodes) {
            return Optional.of("only " + reports.size() + " of " + nodes + " nodes answer");
        }
        for (Report one : reports) {
            long together = reports.stream()
                    .filter(other -> other.cluster.equals(one.cluster))
                    .count();
            if (!one.cluster.isEmpty() && together > one.voters / 2) {
                return Optional.of("etcd is starting");
            }
        }
        Report best = reports.stream()
                .max(Comparator.comparing(Report::rank).thenComparingInt(one -> -one.index))
                .orElseThrow();
        long copies = reports.stream()
                .filter(one -> !one.rank.isEmpty() && !one.rank.startsWith(COPY))
                .count();
        if (copies > 0 && copies < best.voters && !(acceptLoss && best.index == self)) {
            return Optional.of(
                    "only " + copies + " of " + best.voters + " nodes have their data, and the others may have had"
                            + " later commits. To go on without those, run: slipway service " + service
                            + " plan start recover -p pod="
                            + NodeSettings.nameOf(best.index));
        }
        return best.index == self ? Optional.empty() : Optional.of(NodeSettings.nameOf(best.index) + " starts first");
    }

    /**
     * Whether others may join an etcd with these keys. Until its founder has been the primary, Patroni could promote a
     * node that starts faster and has older data.
     */
    static boolean isComplete(Set<String> keys) {
        return keys.stream().anyMatch(key -> key.matches("/service/\\w+/(leader|status)"));
    }
}
