package io.slipway.cli.node;

import io.slipway.cli.app.LogOptions;
import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.ClientException;
import io.slipway.client.Master;
import io.slipway.client.Node;
import io.slipway.client.json.Json;
import io.slipway.definitions.DeployException;
import io.slipway.deploy.watch.LogTail;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows the log of an agent or a master. */
@Command(
        name = "log",
        aliases = "logs",
        description = "Shows the latest log lines of an agent or a master.",
        footer = {
            "%nExamples:",
            "  slipway node log 10.0.0.12",
            "  slipway node log 10.0.0.12 -f",
            "  slipway node log 10.0.0.1 --master"
        })
final class NodeLog extends ApiCommand {
    @Parameters(
            paramLabel = "NODE",
            arity = "0..1",
            description = "Host or id of the node. Optional if there is only one.")
    private String which = "";

    @Option(
            names = "--master",
            description = "Show the master, if the host also has an agent. Without NODE: the leader.")
    private boolean master;

    @Mixin
    private LogOptions options = new LogOptions();

    NodeLog(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        int lines = options.lines();
        LogTail tail = master
                ? ofMaster()
                        .orElseThrow(() -> new CommandException(
                                "there is no " + (which.isEmpty() ? "leader" : "master '" + which + "'")
                                        + "; 'slipway master list' shows the masters."))
                : ofAnyNode();
        List<String> last = tail.last(lines);
        if (json()) {
            terminal().json(Json.object().with("node", tail.name()).with("lines", Json.texts(last)));
            return;
        }
        if (last.isEmpty() && lines > 0) {
            terminal().note("slipway: " + tail.name() + " has no log file; see the journal of its service there.");
        }
        last.forEach(terminal()::line);
        options.follow(context(), () -> tail.newLines().forEach(terminal()::line));
    }

    /** Without a leader the agents are not known, but the masters are. */
    private LogTail ofAnyNode() {
        try {
            Node node = which.isEmpty() ? NodeLookup.only(client()) : NodeLookup.get(client(), which);
            return new LogTail(client(), node.id(), node.hostname(), () -> Optional.of("/slave/log"));
        } catch (CommandException | DeployException | ClientException noAgent) {
            try {
                return ofMaster().filter(tail -> !which.isEmpty()).orElseThrow(() -> noAgent);
            } catch (ClientException noMasters) {
                throw noAgent;
            }
        }
    }

    private Optional<LogTail> ofMaster() {
        List<String> ids = client().masters().list().stream()
                .filter(one -> which.isEmpty()
                        ? one.role().equals("leader")
                        : one.id().equals(which)
                                || one.address().equals(which)
                                || one.address().startsWith(which + ":"))
                .map(Master::id)
                .toList();
        if (ids.size() > 1) {
            throw new CommandException(
                    "'" + which + "' matches several masters: " + String.join(", ", ids) + "; use the id.");
        }
        return ids.stream()
                .findFirst()
                .map(id -> new LogTail(client().files().ofMasters(), id, id, () -> Optional.of("/master/log")));
    }
}
