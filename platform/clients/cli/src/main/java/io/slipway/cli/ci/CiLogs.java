package io.slipway.cli.ci;

import io.slipway.cli.app.LogOptions;
import io.slipway.cli.connection.Context;
import io.slipway.client.AgentPool;
import io.slipway.client.json.Json;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows the log of a build agent. */
@Command(
        name = "logs",
        description = {
            "Shows the latest log lines of a build agent, such as connection errors.",
            "Logs of agents that have ended are available as long as their node keeps them. The output of"
                    + " builds is in Jenkins."
        },
        footer = {"%nExamples:", "  slipway ci logs slipway-linux-1a2b", "  slipway ci logs slipway-linux-1a2b -f"})
final class CiLogs extends PoolCommand {
    @Parameters(paramLabel = "AGENT", description = "Agent, as 'slipway ci agents' and Jenkins show it.")
    private String agent = "";

    @Option(names = "--stdout", description = "Show standard output instead of standard error.")
    private boolean stdout;

    @Mixin
    private LogOptions options = new LogOptions();

    private long offset;

    CiLogs(Context context) {
        super(context);
    }

    @Override
    void run(AgentPool pool) {
        List<String> all = newLines(pool).lines().toList();
        List<String> last = all.subList(Math.max(0, all.size() - options.lines()), all.size());
        if (json()) {
            terminal().json(Json.object().with("agent", agent).with("lines", Json.texts(last)));
            return;
        }
        last.forEach(terminal()::line);
        pool.status().broken().stream()
                .filter(one -> one.agent().equals(agent))
                .findFirst()
                .ifPresent(one -> terminal()
                        .note("slipway: the agent ended during " + String.join(", ", one.builds()) + ": " + one.why()));
        options.follow(context(), () -> terminal().out().print(newLines(pool)));
    }

    /** Reads everything that was added since the last call. */
    private String newLines(AgentPool pool) {
        ByteArrayOutputStream read = new ByteArrayOutputStream();
        byte[] piece = pool.log(agent, stdout ? "stdout" : "stderr", offset);
        while (piece.length > 0) {
            read.writeBytes(piece);
            offset += piece.length;
            piece = pool.log(agent, stdout ? "stdout" : "stderr", offset);
        }
        return read.toString(StandardCharsets.UTF_8);
    }
}
