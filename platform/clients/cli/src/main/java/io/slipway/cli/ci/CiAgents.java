package io.slipway.cli.ci;

import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.State;
import io.slipway.cli.terminal.Table;
import io.slipway.client.AgentPool;
import io.slipway.client.json.Json;
import io.slipway.runtime.text.Format;
import java.util.List;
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
        List<Json> agents = pool.status().get("agents").items();
        if (json()) {
            terminal().json(Json.array(agents));
            return;
        }
        if (agents.isEmpty()) {
            terminal().line("No agents are running. They start when a build needs them.");
            return;
        }
        Table table = new Table("AGENT", "CONTROLLER", "TEMPLATE", "STATE", "DURATION", "NODE", "");
        for (Json agent : agents) {
            table.row(
                    agent.get("name").text(""),
                    agent.get("controller").text(""),
                    agent.get("template").text(""),
                    state(agent.get("state").text("")),
                    Format.since(agent.get("since").text(""), now()),
                    agent.get("node").text("-"),
                    Stream.of("job", "problem")
                            .map(field -> agent.get(field).text(""))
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
