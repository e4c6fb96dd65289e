package io.slipway.client;

import io.slipway.client.json.Json;
import java.util.List;

/**
 * The health of the cluster: {@code /system/health/v1/report}.
 *
 * @param json the complete report
 */
public record Health(Json json) {
    /** The nodes, masters first. */
    public List<NodeReport> nodes() {
        return json.get("Nodes").fields().values().stream().map(NodeReport::new).toList();
    }

    /** Whether all units of all nodes are healthy. */
    public boolean healthy() {
        return nodes().stream().allMatch(NodeReport::healthy);
    }

    /**
     * The health of a node.
     *
     * @param json the complete object
     */
    public record NodeReport(Json json) {
        /** The address. */
        public String ip() {
            return json.get("IP").text("");
        }

        /** Master, agent or public agent, and whether it leads. */
        public String role() {
            return json.get("Role").text("") + (json.get("Leader").flag(false) ? ", leads" : "");
        }

        /** Whether all units of the node are healthy. */
        public boolean healthy() {
            return json.get("Health").number(1) == 0;
        }

        public List<UnitReport> units() {
            Json outputs = json.get("Output");
            return json.get("Units").items().stream()
                    .map(unit -> new UnitReport(
                            unit.get("UnitName").text(""),
                            unit.get("Health").number(1) == 0,
                            outputs.get(unit.get("UnitName").text("")).text("")))
                    .toList();
        }
    }

    /**
     * The health of a unit, which is a part of a node.
     *
     * @param id such as {@code slipway-log}
     * @param output the current state, or the problem
     */
    public record UnitReport(String id, boolean healthy, String output) {}
}
