package io.slipway.universe.cassandra.cluster;

import io.slipway.client.json.Json;
import io.slipway.universe.cassandra.beans.StorageService;
import java.io.File;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What a node tells the others about itself.
 *
 * @param hostId its id in the cluster
 * @param mode such as {@code NORMAL}
 * @param unreachable members that do not answer it, as {@code address:storage port}
 * @param hints files with writes that it keeps for members that missed them, by host id
 * @param dataBytes size of its data
 * @param freeBytes free space beside the data
 * @param cleanupDue whether it still has rows that moved to nodes that joined later
 * @param repairDue whether it has a {@link RepairMark}
 */
public record NodeReport(
        String hostId,
        String mode,
        List<String> unreachable,
        Map<String, Integer> hints,
        long dataBytes,
        long freeBytes,
        boolean cleanupDue,
        boolean repairDue) {
    /** The field of the response of {@code /ring}. */
    public static final String FIELD = "node";

    /** Copies. */
    public NodeReport {
        unreachable = List.copyOf(unreachable);
        hints = Map.copyOf(hints);
    }

    /**
     * The report of the node in this JVM.
     *
     * @param data its data folder
     */
    public static NodeReport of(StorageService storage, File data) {
        return new NodeReport(
                storage.hostId(),
                storage.mode(),
                storage.unreachable(),
                HintFiles.count(data),
                storage.dataBytes(),
                data.getUsableSpace(),
                CleanupMark.in(data.toPath()).isDue(storage.members().values()),
                RepairMark.in(data.toPath()).isDue());
    }

    /** Reads the response of {@code /ring}. */
    static NodeReport parse(Json ring) {
        Json node = ring.get(FIELD);
        Map<String, Integer> hints = new LinkedHashMap<>();
        node.get("hints").fields().forEach((host, files) -> hints.put(host, (int) files.number(0)));
        return new NodeReport(
                node.get("hostId").text(""),
                node.get("mode").text("NORMAL"),
                ring.get("unreachable").texts(),
                hints,
                node.get("dataBytes").number(0),
                node.get("freeBytes").number(0),
                node.get("cleanupDue").flag(false),
                node.get("repairDue").flag(false));
    }

    /** The field {@link #FIELD}. The unreachable members are beside it. */
    public Json json() {
        Json files = Json.object();
        for (Map.Entry<String, Integer> hint : hints.entrySet()) {
            files = files.with(hint.getKey(), hint.getValue());
        }
        return Json.object()
                .with("hostId", hostId)
                .with("mode", mode)
                .with("hints", files)
                .with("dataBytes", dataBytes)
                .with("freeBytes", freeBytes)
                .with("cleanupDue", cleanupDue)
                .with("repairDue", repairDue);
    }
}
