package io.slipway.cli.node;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.slipway.cli.connection.Context;
import io.slipway.client.ClientException;
import io.slipway.client.Node;
import io.slipway.client.NodeUsage;
import io.slipway.client.Overview;
import io.slipway.client.SlipwayClient;
import io.slipway.client.json.Json;
import io.slipway.client.json.JsonRecord;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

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

    /** The load of the whole machine, with memory in MiB. */
    record MachineLoad(BigDecimal cpuShare, BigDecimal memUsed, BigDecimal mem) implements JsonRecord {}

    /** A task with what it uses, if it was measured. */
    record TaskLoad(@JsonUnwrapped Overview.NodeTask task, Optional<BigDecimal> cpusUsed, Optional<BigDecimal> memUsed)
            implements JsonRecord {}

    /** Empty if the node was not measured. */
    Optional<MachineLoad> machine() {
        return after.memoryBytes() == 0
                ? Optional.empty()
                : Optional.of(new MachineLoad(
                        rounded(after.busySince(before)),
                        rounded(after.memoryUsedBytes() / MIB),
                        rounded(after.memoryBytes() / MIB)));
    }

    /** The tasks with {@code cpusUsed} and {@code memUsed}, the busiest first. */
    List<TaskLoad> addTo(List<Overview.NodeTask> tasks) {
        BigDecimal unknown = BigDecimal.valueOf(-1);
        return tasks.stream()
                .map(this::measured)
                .sorted(Comparator.comparing((TaskLoad one) -> one.cpusUsed().orElse(unknown))
                        .thenComparing(one -> one.memUsed().orElse(unknown))
                        .reversed())
                .toList();
    }

    private TaskLoad measured(Overview.NodeTask task) {
        var used = after.task(task.id());
        return new TaskLoad(
                task,
                used.map(now -> rounded(now.cpusSince(before.task(task.id()).orElse(now)))),
                used.map(now -> rounded(now.memoryBytes() / MIB)));
    }

    private static BigDecimal rounded(double value) {
        return BigDecimal.valueOf(Math.round(value * 1000), 3);
    }
}
