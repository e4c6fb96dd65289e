package io.slipway.cli.network;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Table;
import io.slipway.client.Network;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Explains one way. */
@Command(
        name = "check",
        description = {
            "Says whether one workload reaches another, and why not.",
            "An agent tries the TCP ports that are allowed. The exit code is 1 if a task is not reached."
        },
        footer = {
            "%nExamples:",
            "  slipway network check /shop/api /bank/db:5432",
            "  slipway network check shop 10.0.0.12:31500",
            "  slipway network check OUTSIDE /bank/kafka"
        })
final class NetworkCheck extends ApiCommand {
    @Parameters(index = "0", paramLabel = "FROM", description = "A team, the path of an app, pod or job, or OUTSIDE.")
    private String from = "";

    @Parameters(
            index = "1",
            paramLabel = "TO",
            description =
                    "A path, a virtual IP's name or a task's address. A port's name or number can follow a colon.")
    private String to = "";

    private boolean reaches;

    NetworkCheck(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        Network.Check check = client().network().check(from, target());
        reaches = check.reaches();
        if (json()) {
            terminal().json(check.json());
            return;
        }
        terminal()
                .line(from
                        + (reaches ? " reaches " : " does not reach ")
                        + to
                        + (!reaches && check.routed()
                                ? " directly, but through its route at edge, which is open to all teams."
                                : "."));
        Table table = new Table("TO", "NODE", "ADDRESS", "REACHED", "WHY");
        List<Network.Way> ways = check.ways();
        ways.forEach(way -> table.row(way.to(), way.node(), way.address(), way.reaches() ? "yes" : "no", way.reason()));
        table.print(terminal());
        NetworkOutput.fixes(ways.stream().map(Network.Way::fix), terminal());
    }

    /** A virtual IP stands for the app that has it. */
    private String target() {
        String name = to.split(":", 2)[0];
        return name.startsWith("/")
                ? to
                : client().vips().table().vips().stream()
                        .filter(vip -> vip.owner().startsWith("/")
                                && (vip.place().startsWith(name + ":")
                                        || vip.address().equals(name)))
                        .map(vip -> vip.owner() + to.substring(name.length()))
                        .findFirst()
                        .orElse(to);
    }

    @Override
    protected int exitCode() {
        return reaches ? 0 : 1;
    }
}
