package io.slipway.cli.ci;

import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.State;
import io.slipway.cli.terminal.Table;
import io.slipway.client.AgentPool;
import io.slipway.client.json.Json;
import io.slipway.runtime.text.Format;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;

/** Lists the build agents. */
@Command(
        name = "agents",
        description = "Lists the build agents with their state, node and current build.",
        footer = {"%nExamples:", "  slipway ci agents"})
final class CiAgents extends PoolCommand {
    CiAgents(Context context) {
        super(context);
    }

    @Override
    void run(AgentPool pool) {
        List<AgentPool.Agent> agents = pool.status().agents();
        if (json()) {
            terminal().json(Json.records(agents));
            return;
        }
        if (agents.isEmpty()) {
            terminal().line("No agents are running. They start when a build needs them.");
            return;
        }
        Table table = new Table("AGENT", "CONTROLLER", "TEMPLATE", "STATE", "DURATION", "NODE", "");
        for (AgentPool.Agent agent : agents) {
            table.row(
                    agent.name(),
                    agent.controller(),
                    agent.template(),
                    state(agent.state()),
                    Format.since(agent.since().toString(), now()),
                    agent.node().orElse("-"),
                    Stream.of(agent.job(), agent.problem())
                            .flatMap(Optional::stream)
                            .filter(text -> !text.isEmpty())
                            .collect(Collectors.joining(": ")));
        }
        table.print(terminal());
    }

    private static State state(String state) {
        return switch (state) {
            case "busy" -> State.of(true, state);
            case "lost" -> State.of(false, state);
            default -> State.pending(state);
        };
    }
}
