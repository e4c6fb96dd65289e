package io.slipway.cli.network;

import io.slipway.cli.terminal.Table;
import io.slipway.cli.terminal.Terminal;
import io.slipway.client.Network;
import java.util.List;
import java.util.stream.Stream;

/** What several commands print. */
final class NetworkOutput {
    private NetworkOutput() {}

    static void settings(Network.Status status, Terminal terminal) {
        if (status.containers()) {
            terminal.line("The container network is on: " + status.range() + ", MTU of the hosts "
                    + status.mtu()
                    + (status.wireguard() ? ", encrypted by WireGuard." : ", not encrypted."));
        } else if (status.allPorts()) {
            terminal.line("This is 'slipway up': short names have all ports, and teams cannot be closed.");
        } else {
            terminal.line("The container network is off."
                    + (status.agents() > 0
                            ? " Its tunnel stays until the last container with an address has ended."
                            : ""));
        }
        terminal.line(teams(status));
        if (status.containers()) {
            terminal.line(ports(status));
        }
        if (!status.trusted().isEmpty()) {
            terminal.line("These count as nodes: " + String.join(", ", status.trusted()) + ".");
        }
    }

    static String teams(Network.Status status) {
        return switch (status.teams()) {
            case "closed" -> "Teams are closed.";
            case "report" -> "Teams are open; 'slipway network refused' lists what closing them would refuse.";
            default -> "Teams are open: every task can connect to every other.";
        };
    }

    private static String ports(Network.Status status) {
        List<String> open = status.openPorts();
        return switch (status.ports()) {
            case "closed" ->
                "The ports of tasks are closed to machines outside"
                        + (open.isEmpty() ? "." : ", apart from " + String.join(", ", open) + ".");
            case "report" -> "The ports of tasks are open; 'slipway network refused' lists who uses them from outside.";
            default -> "The ports of tasks are open to machines outside.";
        };
    }

    static void warnings(Network.Status status, Terminal terminal) {
        status.warnings().forEach(warning -> terminal.note("slipway: warning: " + warning + "."));
    }

    static void shares(List<Network.Share> shares, Terminal terminal) {
        Table table = new Table("SHARED", "WITH", "PORTS", "BY");
        shares.forEach(share -> table.row(
                share.path(),
                share.with(),
                share.ports().isEmpty() ? "all" : String.join(",", share.ports()),
                (share.byLabel() ? "definition" : "command")
                        + (share.inEffect() ? "" : "; no effect, because it meant a team that was removed")));
        if (!shares.isEmpty()) {
            table.print(terminal);
        }
    }

    static void fixes(Stream<String> commands, Terminal terminal) {
        List<String> fixes = commands.filter(fix -> !fix.isEmpty()).distinct().toList();
        if (!fixes.isEmpty()) {
            terminal.line("The team that owns the service can allow that:");
            fixes.forEach(fix ->
                    terminal.line("  " + fix + (fix.contains(" OUTSIDE") ? "  # for all teams and machines" : "")));
        }
    }
}
