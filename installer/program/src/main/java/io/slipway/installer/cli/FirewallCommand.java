package io.slipway.installer.cli;

import io.slipway.cli.command.CommandException;
import io.slipway.client.json.Json;
import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.inventory.Inventory;
import io.slipway.installer.plan.Firewall;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code slipway install firewall}. */
@Command(
        name = "firewall",
        description = {"Prints a script that sets up ufw or firewalld on a host.", "Connects to no host."},
        footer = {"%nExamples:", "  slipway install firewall 10.0.0.11 --network 10.0.0.0/24"})
final class FirewallCommand extends PhaseCommand {
    private static final String BYTE = "(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])";
    private static final Pattern NETWORK = Pattern.compile(BYTE + "(\\." + BYTE + "){3}(/(3[0-2]|[12]?[0-9]))?");

    @Parameters(paramLabel = "HOST", description = "A host in cluster.yaml.")
    private String address = "";

    @Option(
            names = "--network",
            required = true,
            paramLabel = "CIDR",
            description = "Network or address of the cluster's hosts. Can be repeated.")
    private List<String> networks = new ArrayList<>();

    FirewallCommand(InstallerContext context) {
        super(context);
    }

    @Override
    void run() {
        for (String network : networks) {
            if (!NETWORK.matcher(network).matches()) {
                throw CommandException.usage("--network " + network + ": expected an IPv4 network such as 10.0.0.0/24");
            }
        }
        Inventory inventory = clusterFile().inventory(terminal(), context().home());
        HostSpec host = inventory.hosts().stream()
                .filter(one -> one.address().equals(address))
                .findFirst()
                .orElseThrow(
                        () -> CommandException.usage(address + " is not a host in " + path() + "; add it there first"));
        String script = new Firewall(inventory, host).script(networks);
        if (json()) {
            terminal().json(Json.object().with("script", script));
        } else {
            script.lines().forEach(terminal()::line);
        }
    }
}
