package io.slipway.agent.http;

import io.slipway.agent.registration.MasterConnection;
import io.slipway.agent.task.TaskServices;
import io.slipway.mesosapi.agent.FromAgent;
import io.slipway.runtime.health.Space;
import io.slipway.runtime.health.UnitHealth;
import java.util.List;
import java.util.Locale;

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

    private AgentUnits() {}

    static List<UnitHealth> of(
            TaskServices services,
            MasterConnection connection,
            List<FromAgent.Pressure> pressures,
            List<Space> spaces,
            int tasks) {
        return List.of(
                connection.isRegistered()
                        ? AGENT.well("registered; " + tasks + " tasks")
                        : AGENT.unwell(connection.describe() + "; tasks keep running"),
                CHECKPOINTS.unless(services.checkpoints().problem(), "the last one was written"),
                FETCHER.unless(services.fetcher().problem(), "ready"),
                resource(FromAgent.Pressure.Kind.DISK, "Disk", pressures).withSpaces(spaces),
                resource(FromAgent.Pressure.Kind.MEMORY, "Memory", pressures),
                resource(FromAgent.Pressure.Kind.PIDS, "Process Ids", pressures));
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
