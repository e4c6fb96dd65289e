package io.slipway.cli.network;

import io.slipway.cli.terminal.Table;
import io.slipway.cli.terminal.Terminal;
import io.slipway.client.json.Json;
import java.util.List;

/** What several commands print. */
final class NetworkOutput {
    private NetworkOutput() {}

    static void settings(Json status, Terminal terminal) {
        if (status.get("containers").flag(false)) {
            terminal.line("The container network is on: " + status.get("range").text("") + ", MTU of the hosts "
                    + status.get("mtu").number(0)
                    + (status.get("wireguard").flag(false) ? ", encrypted by WireGuard." : ", not encrypted."));
        } else if (status.get("allPorts").flag(false)) {
            terminal.line("This is 'slipway up': short names have all ports, and teams cannot be closed.");
        } else {
            terminal.line("The container network is off."
                    + (status.get("agents").number(0) > 0
                            ? " Its tunnel stays until the last container with an address has ended."
                            : ""));
        }
        terminal.line(teams(status));
        if (status.get("containers").flag(false)) {
            terminal.line(ports(status));
        }
        if (!status.get("trusted").items().isEmpty()) {
            terminal.line("These count as nodes: "
                    + String.join(", ", status.get("trusted").texts()) + ".");
        }
    }

    static String teams(Json status) {
        return switch (status.get("teams").text("")) {
            case "closed" -> "Teams are closed.";
            case "report" -> "Teams are open; 'slipway network refused' lists what closing them would refuse.";
            default -> "Teams are open: every task can connect to every other.";
        };
    }

    private static String ports(Json status) {
        List<String> open = status.get("openPorts").texts();
        return switch (status.get("ports").text("")) {
            case "closed" ->
                "The ports of tasks are closed to machines outside"
                        + (open.isEmpty() ? "." : ", apart from " + String.join(", ", open) + ".");
            case "report" -> "The ports of tasks are open; 'slipway network refused' lists who uses them from outside.";
            default -> "The ports of tasks are open to machines outside.";
        };
    }

    static void warnings(Json status, Terminal terminal) {
        status.get("warnings").texts().forEach(warning -> terminal.note("slipway: warning: " + warning + "."));
    }

    static void shares(List<Json> shares, Terminal terminal) {
        Table table = new Table("SHARED", "WITH", "PORTS", "BY");
        shares.forEach(share -> table.row(
                share.get("path").text(""),
                share.get("with").text(""),
                share.get("ports").items().isEmpty()
                        ? "all"
                        : String.join(",", share.get("ports").texts()),
                (share.get("byLabel").flag(false) ? "definition" : "command")
                        + (share.get("inEffect").flag(true)
                                ? ""
                                : "; no effect, because it meant a team that was removed")));
        if (!shares.isEmpty()) {
            table.print(terminal);
        }
    }

    static void fixes(List<Json> refused, Terminal terminal) {
        List<String> fixes = refused.stream()
                .map(one -> one.get("fix").text(""))
                .filter(fix -> !fix.isEmpty())
                .distinct()
                .toList();
        if (!fixes.isEmpty()) {
            terminal.line("The team that owns the service can allow that:");
            fixes.forEach(fix ->
                    terminal.line("  " + fix + (fix.contains(" OUTSIDE") ? "  # for all teams and machines" : "")));
        }
    }
}
