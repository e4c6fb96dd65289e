package io.slipway.agent.http;

import io.slipway.agent.registration.MasterConnection;
import io.slipway.agent.task.TaskServices;
import io.slipway.mesosapi.agent.FromAgent;
import io.slipway.runtime.health.Problem;
import io.slipway.runtime.health.Space;
import io.slipway.runtime.health.UnitHealth;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The health of an agent's components. Runs on the agent's loop: when that hangs, the missing answer shows it. */
final class AgentUnits {
    private static final UnitHealth.Unit AGENT = new UnitHealth.Unit(
            "slipway-agent", "Slipway Agent", "Runs the tasks of the node and tells the master of them");
    private static final UnitHealth.Unit CHECKPOINTS = new UnitHealth.Unit(
            "slipway-agent-checkpoints",
            "Agent Checkpoints",
            "Saves to disk what a restarted agent needs to recover its tasks");
    private static final UnitHealth.Unit FETCHER =
            new UnitHealth.Unit("slipway-agent-fetcher", "Agent Fetcher", "Fetches the files of tasks");

    private static final UnitHealth.Unit LAUNCHES = new UnitHealth.Unit(
            "slipway-agent-launches", "Agent Launches", "Whether the node can create files, processes and containers");

    private AgentUnits() {}

    static List<UnitHealth> of(
            TaskServices services,
            MasterConnection connection,
            List<FromAgent.Pressure> pressures,
            List<Space> spaces,
            int tasks) {
        List<Problem> obstacles = pressures.stream()
                .flatMap(one -> problem(one, services.volumes().work()).stream())
                .toList();
        return List.of(
                connection.isRegistered()
                        ? AGENT.well("registered; " + tasks + " tasks")
                        : AGENT.unwell(connection.describe() + "; tasks keep running"),
                explained(CHECKPOINTS.unless(services.checkpoints().problem(), "the last one was written"), obstacles),
                explained(FETCHER.unless(services.fetcher().problem(), "ready"), obstacles),
                LAUNCHES.reporting(obstacles, "tasks can start"),
                resource(FromAgent.Pressure.Kind.DISK, "Disk", pressures).withSpaces(spaces),
                resource(FromAgent.Pressure.Kind.MEMORY, "Memory", pressures),
                resource(FromAgent.Pressure.Kind.PIDS, "Process Ids", pressures));
    }

    /** A unit that fails because the node cannot write reports that problem, and none of its own. */
    private static UnitHealth explained(UnitHealth unit, List<Problem> obstacles) {
        return unit.healthy()
                ? unit
                : unit.withProblems(
                        obstacles.stream().filter(Problem::isCritical).toList());
    }

    /** Empty for a resource that has a unit of its own. */
    private static Optional<Problem> problem(FromAgent.Pressure pressure, Path work) {
        return switch (pressure.kind()) {
            case DISK, MEMORY, PIDS -> Optional.empty();
            case INODES ->
                problem(
                        pressure,
                        "delete files on the disk of " + work + ", however small",
                        "du --inodes -x -d 4 -t 1000 " + work);
            case WRITES -> problem(pressure, "repair the disk, or make the folder writable", "findmnt -T " + work);
            case PROCESSES ->
                problem(
                        pressure,
                        "raise the agent's limits, or restart it if its Java was updated",
                        "systemctl status slipway-agent");
            case ENGINE -> problem(pressure, "start Docker or Podman", "systemctl status docker podman.socket");
        };
    }

    private static Optional<Problem> problem(FromAgent.Pressure pressure, String remedy, String command) {
        String cause = "the node " + pressure.predicate() + "; it gets no new "
                + (pressure.closesAgent() ? "tasks" : "tasks with an image") + " until you " + remedy;
        return Optional.of(Problem.warning(
                        "node-closed", Problem.THIS_NODE, cause, "ssh " + Problem.THIS_NODE + " sudo " + command)
                .withPart(pressure.kind().name().toLowerCase(Locale.ROOT))
                .criticalIf(pressure.closesAgent()));
    }

    private static UnitHealth resource(FromAgent.Pressure.Kind kind, String name, List<FromAgent.Pressure> pressures) {
        UnitHealth.Unit unit = new UnitHealth.Unit(
                "slipway-agent-" + kind.name().toLowerCase(Locale.ROOT),
                "Agent " + name,
                "Whether the node has enough " + name.toLowerCase(Locale.ROOT) + " left");
        return pressures.stream()
                .filter(pressure -> pressure.kind() == kind)
                .findFirst()
                .map(pressure -> unit.unwell(pressure.words()))
                .orElseGet(() -> unit.well("enough is left"));
    }
}
