package io.slipway.master.health;

import io.slipway.runtime.codes.ProblemCode;
import io.slipway.runtime.health.Problem;
import io.slipway.runtime.health.UnitHealth;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A node and its units.
 *
 * @param leader whether it is the leading master
 * @param role {@code master}, {@code agent} or {@code agent_public}
 * @param ip its address, or the name by which others reach it; identifies the node
 * @param host its name
 * @param mesosId its agent id; empty if there is none
 * @param answered whether the node itself has reported the units
 * @param clockAhead of the clock of the master that has asked; empty if the node has not told its time
 */
public record NodeHealth(
        boolean leader,
        String role,
        String ip,
        String host,
        String mesosId,
        List<UnitHealth> units,
        boolean answered,
        Optional<Duration> clockAhead) {
    /** The kind of problem of a node that does not answer. */
    public static final String DOWN = "node-down";

    /** Copies the list. */
    public NodeHealth {
        units = List.copyOf(units);
    }

    /** A node whose time is not known. */
    public NodeHealth(
            boolean leader,
            String role,
            String ip,
            String host,
            String mesosId,
            List<UnitHealth> units,
            boolean answered) {
        this(leader, role, ip, host, mesosId, units, answered, Optional.empty());
    }

    /** As the node itself reports it. */
    public NodeHealth(boolean leader, String role, String ip, String host, String mesosId, List<UnitHealth> units) {
        this(leader, role, ip, host, mesosId, units, true);
    }

    /** The unit of a node that does not answer. */
    static UnitHealth down(UnitHealth.Unit unit, String why, String next) {
        return unit.reporting(List.of(Problem.critical(DOWN, Problem.THIS_NODE, why, next)), "");
    }

    /** The same node, which is down because a certificate is refused. */
    NodeHealth behindCertificate() {
        List<UnitHealth> explained = units.stream()
                .map(unit -> unit.withProblems(unit.problems().stream()
                        .map(down -> down.with(ProblemCode.CERTIFICATE_REFUSED))
                        .toList()))
                .toList();
        return new NodeHealth(leader, role, ip, host, mesosId, explained, answered, clockAhead);
    }

    /** The same node with the difference of its clock. */
    public NodeHealth withClock(Optional<Duration> ahead) {
        return new NodeHealth(leader, role, ip, host, mesosId, units, answered, ahead);
    }

    /** Whether all its units are healthy. */
    public boolean healthy() {
        return units.stream().allMatch(UnitHealth::healthy);
    }

    /** Merges nodes with the same address: a master and an agent on one machine are a master with more units. */
    static List<NodeHealth> merged(List<NodeHealth> nodes) {
        Map<String, NodeHealth> byIp = new LinkedHashMap<>();
        nodes.forEach(node -> byIp.merge(node.ip, node, NodeHealth::with));
        return List.copyOf(byIp.values());
    }

    private NodeHealth with(NodeHealth other) {
        List<UnitHealth> both = new ArrayList<>(units);
        for (UnitHealth unit : other.units) {
            // A master and an agent both have DNS and virtual IPs: the worse of the two counts.
            int same = role.equals(other.role)
                    ? -1
                    : units.stream().map(UnitHealth::id).toList().indexOf(unit.id());
            if (same < 0) {
                both.add(unit);
            } else if (!unit.healthy()) {
                both.set(same, unit);
            }
        }
        return new NodeHealth(
                leader, role, ip, host, mesosId.isEmpty() ? other.mesosId : mesosId, both, answered && other.answered);
    }
}
