package io.slipway.cli.status;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.Decisions;
import io.slipway.client.json.Json;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows cluster events. */
@Command(
        name = "events",
        description = "Shows cluster events: lost agents, leader elections, deployments, and why tasks ended.",
        footer = {
            "%nExamples:",
            "  slipway events",
            "  slipway events --kind agent-unreachable,agent-gone --limit 10",
            "  slipway events --agent 2c9d61c2-S0    show the events of one machine",
            "  slipway events --follow --json    print one JSON object per line"
        })
public final class EventsCommand extends ApiCommand {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final Set<String> SHOWN_FIRST = Set.of("id", "time", "kind");

    @Option(names = "--kind", paramLabel = "KIND", split = ",", description = "Only show events of these kinds.")
    private List<String> kinds = List.of();

    @Option(
            names = "--limit",
            paramLabel = "N",
            defaultValue = "50",
            description = "Number of events. Default: ${DEFAULT-VALUE}.")
    private int limit;

    @Option(
            names = "--agent",
            paramLabel = "ID",
            description = "Show the events in this agent's own log: its tasks, its sessions with masters, resource"
                    + " pressure.")
    private String agent = "";

    @Option(names = "--follow", description = "Keep showing new events until interrupted.")
    private boolean follow;

    /** @param context the environment of the command */
    public EventsCommand(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        Decisions decisions =
                agent.isEmpty() ? client().decisions() : client().decisions().ofAgent(agent);
        Decisions.Page page = decisions.read(OptionalLong.empty(), kinds, Math.max(1, limit));
        print(page.decisions());
        while (follow && !Thread.currentThread().isInterrupted()) {
            context().pause().pause(POLL_INTERVAL);
            page = decisions.read(OptionalLong.of(page.next()), kinds, 1000);
            print(page.decisions());
        }
    }

    private void print(List<Json> events) {
        for (Json event : events) {
            terminal().line(json() ? event.toString() : format(event));
        }
    }

    private static String format(Json event) {
        String fields = event.fields().entrySet().stream()
                .filter(field -> !SHOWN_FIRST.contains(field.getKey()))
                .map(EventsCommand::formatField)
                .collect(Collectors.joining("  "));
        return (event.get("time").text("") + "  " + event.get("kind").text("") + "  " + fields).stripTrailing();
    }

    private static String formatField(Map.Entry<String, Json> field) {
        return field.getKey() + "=" + field.getValue().text(field.getValue().toString());
    }
}
