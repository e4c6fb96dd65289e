package io.slipway.cli.node;

import io.slipway.cli.connection.Context;
import io.slipway.client.ClientException;
import io.slipway.client.Node;
import io.slipway.client.NodeUsage;
import io.slipway.client.SlipwayClient;
import io.slipway.client.json.Json;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/** What a node and its tasks have used between two measurements. */
record PresentLoad(NodeUsage before, NodeUsage after) {
    private static final double MIB = 1 << 20;
    private static final NodeUsage NOTHING = new NodeUsage(Json.array(List.of()));

    /** Takes a second. A node that does not answer has no figures. */
    static PresentLoad of(Context context, SlipwayClient client, Node node) {
        try {
            if (node.connected()) {
                NodeUsage before = client.nodes().measure(node.id());
                context.pause().pause(Duration.ofSeconds(1));
                return new PresentLoad(before, client.nodes().measure(node.id()));
            }
        } catch (ClientException e) {
            context.terminal().note("slipway: warning: cannot measure " + node.hostname() + ": " + e.getMessage());
        }
        return new PresentLoad(NOTHING, NOTHING);
    }

    /** The busy share of its processors, and its memory in MiB; missing if that is unknown. */
    Json machine() {
        return after.memoryBytes() == 0
                ? Json.MISSING
                : Json.object()
                        .with("cpuShare", rounded(after.busySince(before)))
                        .with("memUsed", rounded(after.memoryUsedBytes() / MIB))
                        .with("mem", rounded(after.memoryBytes() / MIB));
    }

    /** The tasks with {@code cpusUsed} and {@code memUsed}, the busiest first. */
    List<Json> addTo(List<Json> tasks) {
        return tasks.stream()
                .map(this::measured)
                .sorted(Comparator.comparingDouble(
                                (Json task) -> task.get("cpusUsed").decimal(-1))
                        .thenComparingDouble(task -> task.get("memUsed").decimal(-1))
                        .reversed())
                .toList();
    }

    private Json measured(Json task) {
        String id = task.get("id").text("");
        return after.task(id)
                .map(now -> task.with(
                                "cpusUsed",
                                rounded(now.cpusSince(before.task(id).orElse(now))))
                        .with("memUsed", rounded(now.memoryBytes() / MIB)))
                .orElse(task);
    }

    private static Json rounded(double value) {
        return Json.of(BigDecimal.valueOf(Math.round(value * 1000), 3));
    }
}
