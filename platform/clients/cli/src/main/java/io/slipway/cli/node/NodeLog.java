package io.slipway.cli.node;

import io.slipway.cli.app.LogOptions;
import io.slipway.cli.app.LogTail;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.Node;
import io.slipway.client.json.Json;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Shows the log of an agent. */
@Command(
        name = "log",
        aliases = "logs",
        description = "Shows the latest log lines of an agent.",
        footer = {"%nExamples:", "  slipway node log 10.0.0.12", "  slipway node log 10.0.0.12 -f"})
final class NodeLog extends ApiCommand {
    @Parameters(
            paramLabel = "NODE",
            arity = "0..1",
            description = "Host or id of the node. Optional if there is only one.")
    private String which = "";

    @Mixin
    private LogOptions options = new LogOptions();

    NodeLog(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        int lines = options.lines();
        Node node = which.isEmpty() ? NodeLookup.only(client()) : NodeLookup.get(client(), which);
        LogTail tail = new LogTail(client(), node.id(), node.hostname(), () -> Optional.of("/slave/log"));
        List<String> last = tail.last(lines);
        if (json()) {
            terminal().json(Json.object().with("node", node.hostname()).with("lines", Json.texts(last)));
            return;
        }
        if (last.isEmpty() && lines > 0) {
            terminal().note("slipway: " + node.hostname() + " has no log file; see the journal of its service there.");
        }
        last.forEach(terminal()::line);
        options.follow(context(), () -> tail.newLines().forEach(terminal()::line));
    }
}
