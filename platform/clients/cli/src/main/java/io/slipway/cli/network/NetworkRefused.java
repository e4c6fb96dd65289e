package io.slipway.cli.network;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Table;
import io.slipway.client.Network;
import java.util.List;
import picocli.CommandLine.Command;

/** Lists refused connections. */
@Command(
        name = "refused",
        description = "Lists the connections that closed teams or ports have refused, or would refuse.",
        footer = {"%nExamples:", "  slipway network refused"})
final class NetworkRefused extends ApiCommand {
    NetworkRefused(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        Network.Refusals found = client().network().refusals();
        if (json()) {
            terminal().json(found.json());
            return;
        }
        found.unanswered()
                .forEach(host -> terminal()
                        .note("slipway: warning: the agent on " + host
                                + " does not answer, so its connections are missing."));
        List<Network.Refused> refusals = found.refusals();
        terminal().line(heading(found, refusals.isEmpty()));
        Table table = new Table("FROM", "SOURCE", "TO", "PORT", "NODE", "LAST");
        refusals.forEach(one -> table.row(
                one.from(),
                one.source(),
                one.to(),
                one.port() + "/" + one.protocol(),
                one.node(),
                one.last().toString().replaceFirst("\\.[0-9]+", "")));
        if (!refusals.isEmpty()) {
            table.print(terminal());
        }
        NetworkOutput.fixes(refusals.stream().map(Network.Refused::fix), terminal());
    }

    private static String heading(Network.Refusals found, boolean none) {
        List<String> modes = List.of(found.teams(), found.ports());
        if (modes.contains("report") && modes.contains("closed")) {
            return none ? "No connection was refused, or would be." : "These connections were refused, or would be:";
        } else if (modes.contains("report")) {
            return none ? "No connection so far would be refused." : "Closing would refuse these connections:";
        } else if (modes.contains("closed")) {
            return none ? "No connection was refused." : "These connections were refused:";
        }
        return "Teams are not watched, so nothing new is listed; 'slipway network watch' starts that.";
    }
}
