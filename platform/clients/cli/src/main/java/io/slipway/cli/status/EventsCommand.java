package io.slipway.cli.status;

import io.slipway.cli.command.PastTime;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.Decisions;
import io.slipway.client.json.Json;
import io.slipway.deploy.watch.Apps;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows cluster events. */
@Command(
        name = "events",
        description = "Shows cluster events: lost agents, leader elections, deployments, and why tasks ended.",
        footer = {
            "%nExamples:",
            "  slipway events",
            "  slipway events --app /shop --since 2h",
            "  slipway events --kind agent-unreachable,agent-gone --limit 10",
            "  slipway events --node 2c9d61c2-S0    show the events of one machine",
            "  slipway events --follow --json    print one JSON object per line"
        })
public final class EventsCommand extends ApiCommand {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final int SEARCHED = 1000;
    private static final Set<String> SHOWN_FIRST = Set.of("id", "time", "kind");

    /** The agents of {@code slipway up} write these beside the master's events about the same. */
    private static final Set<String> OF_AGENTS = Set.of("task-taken", "task-ended", "session-opened", "agent-started");

    @Option(names = "--kind", paramLabel = "KIND", split = ",", description = "Only show events of these kinds.")
    private List<String> kinds = List.of();

    @Option(
            names = {"-n", "--limit"},
            paramLabel = "N",
            defaultValue = "50",
            description = "Number of events. Default: ${DEFAULT-VALUE}.")
    private int limit;

    @Option(
            names = {"--node", "--agent"},
            paramLabel = "ID",
            description = "Show the events in this agent's own log: its tasks, its sessions with masters, resource"
                    + " pressure.")
    private String agent = "";

    @Option(
            names = {"-f", "--follow"},
            description = "Keep showing new events until interrupted.")
    private boolean follow;

    @Option(
            names = "--app",
            paramLabel = "ID",
            description = "Only show the events of this app, pod or job, or of all in this group.")
    private String app = "";

    @Option(
            names = "--since",
            paramLabel = "TIME",
            description = "Only show events since 2h (ago), a date or a local time.")
    private @Nullable String since;

    @Option(names = "--all", description = "Also show internal steps of agents, and the ids of frameworks.")
    private boolean all;

    /** @param context the environment of the command */
    public EventsCommand(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        Decisions decisions =
                agent.isEmpty() ? client().decisions() : client().decisions().ofAgent(agent);
        Instant from = since == null ? Instant.MIN : PastTime.parse("--since", since, now());
        boolean steps = all || json() || !kinds.isEmpty() || !agent.isEmpty();
        Predicate<Json> wanted =
                event -> (steps || !OF_AGENTS.contains(event.get("kind").text("")))
                        && (app.isEmpty() || isAboutApp(event))
                        && (since == null || !time(event).isBefore(from));
        boolean searches = !app.isEmpty() || since != null;
        int most = Math.max(1, limit);
        Decisions.Page page =
                decisions.read(OptionalLong.empty(), kinds, steps && !searches ? most : Math.max(most, SEARCHED));
        List<Json> found = page.decisions().stream().filter(wanted).toList();
        if (searches
                && found.size() < most
                && page.decisions().size() >= SEARCHED
                && time(page.decisions().get(0)).isAfter(from)) {
            terminal()
                    .note("slipway: warning: only the last " + page.decisions().size() + " events were searched, since "
                            + time(page.decisions().get(0)) + "; --kind reaches further back.");
        }
        print(found.subList(Math.max(0, found.size() - most), found.size()));
        while (follow && !Thread.currentThread().isInterrupted()) {
            context().pause().pause(POLL_INTERVAL);
            page = decisions.read(OptionalLong.of(page.next()), kinds, SEARCHED);
            print(page.decisions().stream().filter(wanted).toList());
        }
    }

    private static Instant time(Json event) {
        return Instant.parse(event.get("time").text(""));
    }

    private boolean isAboutApp(Json event) {
        String path = Apps.absolute(app).replaceFirst("/$", "") + "/";
        String job = "/" + event.get("job").text("").replace('.', '/') + "/";
        return job.startsWith(path.replace('.', '/'))
                || Stream.of("app", "apps")
                        .flatMap(field -> Stream.of(event.get(field).text("").split("[, ]+", -1)))
                        .anyMatch(id -> (id + "/").startsWith(path));
    }

    private void print(List<Json> events) {
        for (Json event : events) {
            terminal().line(json() ? event.toString() : format(event));
        }
    }

    private String format(Json event) {
        String fields = event.fields().entrySet().stream()
                .filter(field -> !SHOWN_FIRST.contains(field.getKey())
                        && (all || !field.getKey().equals("framework")))
                .map(EventsCommand::formatField)
                .collect(Collectors.joining("  "));
        return (event.get("time").text("") + "  " + event.get("kind").text("") + "  " + fields).stripTrailing();
    }

    private static String formatField(Map.Entry<String, Json> field) {
        return field.getKey() + "=" + field.getValue().text(field.getValue().toString());
    }
}
