package io.slipway.cli.team;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.quota.Amounts;
import io.slipway.cli.terminal.Table;
import io.slipway.client.Team;
import io.slipway.client.json.Json;
import io.slipway.runtime.text.EscapedText;
import io.slipway.runtime.text.Format;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Parameters;

/** A command that ends by showing a team. */
abstract class OneTeam extends ApiCommand {
    @Parameters(paramLabel = "TEAM", description = "Name of the team and of its top-level group, such as shop.")
    private String name = "";

    OneTeam(Context context) {
        super(context);
    }

    /** Does the work, and returns the team after it. */
    abstract Team team(String name);

    @Override
    protected final void run() {
        Team team = team(name);
        Json all = team.json();
        if (json()) {
            terminal().json(all);
            return;
        }
        String description = EscapedText.line(all.get("description").text(""));
        fact("Team", List.of(team.name() + (description.isEmpty() ? "" : ": " + description)));
        fact("Path", List.of("/" + team.name() + ", with " + workloads(team)));
        fact(
                "Unix user",
                List.of(team.unixUser() + " (" + all.at("unixUser", "uid").number(0) + ")"));
        if (!all.get("members").isMissing()) {
            factIfAny("Owners", members(team, "owner"));
            fact("Developers", members(team, "developer"));
            fact("Viewers", members(team, "viewer"));
        }
        factIfAny(
                "CI tokens",
                all.get("accounts").items().stream().flatMap(OneTeam::tokens).toList());
        factIfAny("Alerts to", all.get("receiverHosts").texts());
        factIfAny(
                "Pool",
                team
                        .pool()
                        .map(pool -> pool + ", with "
                                + Format.count(all.at("pool", "nodes").items().size(), "node")
                                + (all.at("pool", "exclusive").flag(false) ? ", kept for its teams" : ""))
                        .stream()
                        .toList());
        fact("Secrets", all.get("secrets").texts());
        fact("Policy", all.get("policy").texts());
        terminal().line("");
        Amounts.table(List.of(team.quota())).print(terminal());
        names(all.get("names").items());
        team.notes().forEach(note -> terminal().line("\n" + note));
    }

    static String workloads(Team team) {
        return Stream.of("app", "pod", "job")
                .map(kind ->
                        Format.count(team.json().at("workloads", kind + "s").number(0), kind))
                .collect(Collectors.joining(", "));
    }

    private static Stream<String> tokens(Json account) {
        String uid = account.get("uid").text("");
        List<Json> tokens = account.get("tokens").items();
        return tokens.isEmpty()
                ? Stream.of(uid + " has none: slipway auth token create NAME --for " + uid)
                : tokens.stream()
                        .map(token ->
                                uid + " '" + EscapedText.line(token.get("name").text("")) + "' (id "
                                        + token.get("id").text("") + "), until "
                                        + token.get("expires").text("") + ", last used "
                                        + token.get("used").text("never"));
    }

    private void factIfAny(String label, List<String> lines) {
        if (!lines.isEmpty()) {
            fact(label, lines);
        }
    }

    private void fact(String label, List<String> lines) {
        terminal()
                .line("%-12s".formatted(label + ":")
                        + (lines.isEmpty() ? "none" : String.join("\n" + " ".repeat(12), lines)));
    }

    private static List<String> members(Team team, String role) {
        List<String> members = new ArrayList<>();
        for (String list : List.of("members", "groups")) {
            for (Json one : team.json().get(list).items()) {
                String extent = one.get("path").text("group");
                if (one.get("role").text("").equals(role)) {
                    members.add(EscapedText.line(one.get("name").text(""))
                            + (extent.equals("/" + team.name()) ? "" : " (" + extent + ")"));
                }
            }
        }
        return members;
    }

    private void names(List<Json> names) {
        if (names.isEmpty()) {
            return;
        }
        Table table = new Table("KIND", "NAME", "RESERVED FOR", "SHARED WITH", "USED BY");
        for (Json one : names) {
            String[] parts = one.get("name").text(":").split(":", 2);
            table.row(
                    parts[0],
                    parts[1],
                    one.get("reservedFor").text(""),
                    String.join(", ", one.get("sharedWith").texts()),
                    String.join(", ", one.get("usedBy").texts()));
        }
        terminal().line("");
        table.print(terminal());
    }
}
