package io.slipway.installer.cli;

import io.slipway.cli.command.CommandException;
import io.slipway.client.json.Json;
import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.inventory.Inventory;
import io.slipway.installer.inventory.PortText;
import io.slipway.installer.plan.Firewall;
import io.slipway.runtime.text.Cidr;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code slipway install firewall}. */
@Command(
        name = "firewall",
        description = {"Prints a script that sets up ufw or firewalld on a host.", "Connects to no host."},
        footer = {"%nExamples:", "  slipway install firewall 10.0.0.11 --network 10.0.0.0/24"})
final class FirewallCommand extends PhaseCommand {
    @Parameters(paramLabel = "HOST", description = "A host in cluster.yaml.")
    private String address = "";

    @Option(
            names = "--network",
            required = true,
            paramLabel = "CIDR",
            description = "Network or address of the cluster's hosts. Can be repeated.")
    private List<String> networks = new ArrayList<>();

    @Option(
            names = "--open",
            paramLabel = "PORT",
            description = "Host port to open to everybody, such as 8443, 3478/udp or 9000-9010. Can be repeated.")
    private List<String> published = new ArrayList<>();

    FirewallCommand(InstallerContext context) {
        super(context);
    }

    @Override
    void run() {
        for (String network : networks) {
            if (Cidr.read(network).isEmpty()) {
                throw CommandException.usage("--network " + network + ": expected an IPv4 network such as 10.0.0.0/24");
            }
        }
        for (String ports : published) {
            if (!PortText.isValid(ports)) {
                throw CommandException.usage(
                        "--open " + ports + ": expected ports such as 8443, 3478/udp or 9000-9010");
            }
        }
        Inventory inventory = clusterFile().inventory(terminal(), context().home());
        HostSpec host = inventory.hosts().stream()
                .filter(one -> one.address().equals(address))
                .findFirst()
                .orElseThrow(
                        () -> CommandException.usage(address + " is not a host in " + path() + "; add it there first"));
        String script = new Firewall(inventory, host, published).script(networks);
        if (json()) {
            terminal().json(Json.object().with("script", script));
        } else {
            script.lines().forEach(terminal()::line);
        }
    }
}
