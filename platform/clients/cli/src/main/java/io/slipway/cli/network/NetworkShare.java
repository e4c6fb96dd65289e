package io.slipway.cli.network;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.Network;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shares a service. */
@Command(
        name = "share",
        description = "Lets other teams connect to an app, pod or group. No task is restarted.",
        footer = {
            "%nExamples:",
            "  slipway network share /bank/kafka --with shop,lab",
            "  slipway network share /bank/db --with shop --port 5432",
            "  slipway network share /bank/db --with shop --remove"
        })
final class NetworkShare extends ApiCommand {
    @Parameters(paramLabel = "PATH", description = "Path of an app, pod or group.")
    private String path = "";

    @Option(
            names = "--with",
            required = true,
            split = ",",
            paramLabel = "TEAM",
            description = "A team, its previews as TEAM:previews, a package such as jenkins, ALL for all tasks,"
                    + " or OUTSIDE for everybody.")
    private List<String> with = new ArrayList<>();

    @Option(
            names = "--port",
            split = ",",
            paramLabel = "PORT",
            description = "Only these ports, by name or number, beside those named earlier. Default: all.")
    private List<String> ports = new ArrayList<>();

    @Option(names = "--remove", description = "End the share, or that of these ports, and its connections.")
    private boolean remove;

    NetworkShare(Context context) {
        super(context);
    }

    @Override
    protected void run() {

        Network.Status status = remove
                ? client().network().unshare(path, with, ports)
                : client().network().share(path, with, ports);
        NetworkOutput.warnings(status, terminal());
        if (json()) {
            terminal().json(status.json());
            return;
        }
        String own = ("/" + path + "/").replaceAll("/+", "/");
        List<Network.Share> shares = status.shares().stream()
                .filter(share -> {
                    String other = share.path() + "/";
                    return own.startsWith(other) || other.startsWith(own);
                })
                .toList();
        terminal().line(shares.isEmpty() ? path + " is not shared." : "These shares now apply to " + path + ":");
        NetworkOutput.shares(shares, terminal());
        if (!status.teams().equals("closed")) {
            terminal().line(NetworkOutput.teams(status));
        }
    }
}
