package io.slipway.universe.kafka.operation;

import static io.slipway.universe.kafka.operation.KafkaAdmin.get;

import io.slipway.client.ServiceReports;
import io.slipway.universe.kafka.disk.DiskReport;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Node;

/** What an operator should know although all nodes are healthy. */
final class Warnings {
    private Warnings() {}

    /** Each warning and each note is one sentence. */
    static String report(Admin admin, List<String> ofNode) throws InterruptedException {
        List<String> warnings = new ArrayList<>(DiskReport.warnings(admin));
        warnings.addAll(ofNode);
        Map<Integer, String> racks = new HashMap<>();
        for (Node node : get(admin.describeCluster().nodes())) {
            racks.put(node.id(), Objects.requireNonNullElse(node.rack(), node.host()));
        }
        List<String> notes = new ArrayList<>(Racks.notes(racks));
        ReplicaGrowth.fewer(admin, Math.min(3, racks.size())).ifPresent(notes::add);
        return new ServiceReports.Warnings(false, warnings, Optional.of(notes), Optional.empty())
                .json()
                .toString();
    }
}
