package io.slipway.cli.auth;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.command.PastTime;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Table;
import io.slipway.client.json.Json;
import io.slipway.runtime.text.EscapedText;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows the audit log. */
@Command(
        name = "audit",
        description = "Shows the audit log of all masters: who logged in, and who changed what.",
        footer = {
            "%nExamples:",
            "  slipway audit",
            "  slipway audit --who ann --since 7d",
            "  slipway audit --team shop",
            "  slipway audit --outcome refused --limit 1000 --json"
        })
public final class AuditCommand extends ApiCommand {
    private static final int LIMIT_MAX = 1000;

    @Option(names = "--who", paramLabel = "USER", description = "Only show the entries of this user.")
    private String who = "";

    @Option(
            names = "--team",
            paramLabel = "TEAM",
            description = "Only show the entries about this team. Owners only see those of their teams.")
    private String team = "";

    @Option(names = "--outcome", paramLabel = "OUTCOME", description = "Only show done, refused or failed requests.")
    private String outcome = "";

    @Option(
            names = "--since",
            paramLabel = "TIME",
            description = "How long ago, such as 6h, or a time such as 2026-06-01T14:30 (local; with Z for UTC).")
    private String since = "";

    @Option(names = "--until", paramLabel = "TIME", description = "The end, in the same forms.")
    private String until = "";

    @Option(
            names = {"-n", "--limit"},
            paramLabel = "N",
            defaultValue = "50",
            description = "Number of entries, the newest; at most 1000. Default: ${DEFAULT-VALUE}.")
    private int limit;

    /** @param context the environment of the command */
    public AuditCommand(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        if (limit < 1 || limit > LIMIT_MAX) {
            throw CommandException.usage(
                    "--limit is " + limit + ", expected 1 to " + LIMIT_MAX + "; --until shows earlier entries");
        }
        Map<String, String> filters = new TreeMap<>(Map.of(
                "who",
                who,
                "team",
                team,
                "outcome",
                outcome,
                "since",
                time("--since", since),
                "until",
                time("--until", until)));
        filters.values().removeIf(String::isEmpty);
        List<Json> lines = client().accounts().audit(limit, filters);
        if (json()) {
            terminal().json(Json.array(lines));
        } else if (lines.isEmpty()) {
            terminal().line("There are no such entries.");
        } else {
            Table table = new Table("TIME", "WHO", "FROM", "OUTCOME", "WHAT");
            for (Json line : lines) {
                String what = line.get("method").isMissing()
                        ? field(line, "kind")
                        : Stream.of("method", "path", "concerns", "action")
                                .map(name -> field(line, name))
                                .filter(text -> !text.isEmpty())
                                .collect(Collectors.joining(" "));
                table.row(
                        field(line, "time").replaceFirst("\\.\\d+", ""),
                        field(line, "who"),
                        field(line, "from"),
                        field(line, "outcome"),
                        what);
            }
            table.print(terminal());
            if (lines.size() == limit) {
                terminal().note("For earlier entries add --until " + field(lines.get(0), "time"));
            }
        }
    }

    /** Anybody can choose the name in a failed login. */
    private static String field(Json line, String name) {
        return EscapedText.line(line.get(name).text(""));
    }

    private String time(String option, String text) {
        return text.isEmpty() ? "" : PastTime.parse(option, text, now()).toString();
    }
}
