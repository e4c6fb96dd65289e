package io.slipway.installer.cli;

import io.slipway.cli.command.CommandException;
import io.slipway.client.json.Json;
import io.slipway.installer.host.HostException;
import io.slipway.installer.host.LocalHost;
import io.slipway.installer.machines.JoinOrder;
import io.slipway.installer.machines.SelfInstall;
import io.slipway.installer.release.ReleaseArchive;
import io.slipway.json.JsonException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** What a cloud-init file runs on a new machine. */
@Command(
        name = "join",
        mixinStandardHelpOptions = true,
        description = {
            "Makes this machine an agent of a running cluster.",
            "The file from 'slipway install cloud-init' runs this command, as root."
        },
        footer = {"%nExamples:", "  slipway install join /var/lib/slipway-join/order.json slipway-0.5.0.tar.gz"})
final class JoinCommand implements Runnable {
    private final InstallerContext context;

    @Parameters(index = "0", paramLabel = "ORDER", description = "The order.json in the cloud-init file.")
    private Path order = Path.of("");

    @Parameters(index = "1", paramLabel = "ARCHIVE", description = "Archive of the cluster's release.")
    private Path archive = Path.of("");

    @Option(names = "--json", description = "Print the result as JSON.")
    private boolean json;

    JoinCommand(InstallerContext context) {
        this.context = context;
    }

    @Override
    public void run() {
        JoinOrder read = read();
        ReleaseArchive release = ReleaseArchive.of(context.folder().resolve(archive));
        String address;
        try {
            address = new SelfInstall(read, release, LocalHost.open("this machine"), "", context.terminal()::note)
                    .run(context.clock());
        } catch (HostException e) {
            throw new CommandException(e.found() + "; " + e.remedy() + ".");
        }
        if (json) {
            context.terminal()
                    .json(Json.object().with("cluster", read.clusterId()).with("host", address));
        } else {
            context.terminal().line("This machine has joined the cluster " + read.clusterId() + " as " + address + ".");
        }
    }

    private JoinOrder read() {
        try {
            return JoinOrder.read(ClusterFile.text(context.folder().resolve(order)));
        } catch (JsonException e) {
            throw CommandException.usage(
                    order + " is not from a file of 'slipway install cloud-init': " + e.getMessage());
        }
    }
}
