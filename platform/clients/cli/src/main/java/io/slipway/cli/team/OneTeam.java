package io.slipway.cli.team;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.quota.Amounts;
import io.slipway.cli.terminal.Table;
import io.slipway.client.RoleQuota;
import io.slipway.client.Team;
import io.slipway.runtime.text.EscapedText;
import io.slipway.runtime.text.Format;
import java.time.Instant;
import java.util.List;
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
        Team.Summary summary = team.summary();
        if (json()) {
            terminal().json(team.json());
            return;
        }
        String description = EscapedText.line(summary.description());
        fact("Team", List.of(team.name() + (description.isEmpty() ? "" : ": " + description)));
        fact("Path", List.of("/" + team.name() + ", with " + workloads(summary)));
        fact(
                "Unix user",
                summary.unixUser().map(user -> user.name() + " (" + user.uid() + ")").stream()
                        .toList());
        if (team.people().isPresent()) {
            factIfAny("Owners", members(team, "owner"));
            fact("Developers", members(team, "developer"));
            fact("Viewers", members(team, "viewer"));
        }
        factIfAny(
                "CI tokens",
                team.ciAccounts().orElse(List.of()).stream()
                        .flatMap(OneTeam::tokens)
                        .toList());
        factIfAny("Alerts to", team.receiverHosts().orElse(List.of()));
        factIfAny(
                "Pool",
                team
                        .pool()
                        .map(pool -> pool.name() + ", with "
                                + Format.count(pool.nodes().size(), "node")
                                + (pool.exclusive() ? ", kept for its teams" : ""))
                        .stream()
                        .toList());
        fact("Secrets", team.secrets());
        fact("Policy", team.policy());
        terminal().line("");
        Amounts.table(List.of(new RoleQuota(summary.name(), summary.quota()))).print(terminal());
        names(team.names());
        team.notes().forEach(note -> terminal().line("\n" + note));
    }

    static String workloads(Team.Summary team) {
        Team.Workloads all = team.workloads();
        return Format.count(all.apps(), "app") + ", " + Format.count(all.pods(), "pod") + ", "
                + Format.count(all.jobs(), "job");
    }

    private static Stream<String> tokens(Team.CiAccount account) {
        String uid = account.uid();
        List<Team.CiToken> tokens = account.tokens();
        return tokens.isEmpty()
                ? Stream.of(uid + " has none: slipway auth token create NAME --for " + uid)
                : tokens.stream()
                        .map(token -> uid + " '" + EscapedText.line(token.name()) + "' (id "
                                + token.id() + "), until "
                                + token.expires() + ", last used "
                                + token.used().map(Instant::toString).orElse("never"));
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
        return Stream.concat(
                        team.people().orElse(List.of()).stream(),
                        team.groups().orElse(List.of()).stream()
                                .map(group -> new Team.Member(group.name(), group.role(), "group")))
                .filter(one -> one.role().equals(role))
                .map(one -> EscapedText.line(one.name())
                        + (one.path().equals("/" + team.name()) ? "" : " (" + one.path() + ")"))
                .toList();
    }

    private void names(List<Team.Name> names) {
        if (names.isEmpty()) {
            return;
        }
        Table table = new Table("KIND", "NAME", "RESERVED FOR", "SHARED WITH", "USED BY");
        for (Team.Name one : names) {
            String[] parts = one.name().split(":", 2);
            table.row(
                    parts[0],
                    parts[1],
                    one.reservedFor().orElse(""),
                    String.join(", ", one.sharedWith()),
                    String.join(", ", one.usedBy()));
        }
        terminal().line("");
        table.print(terminal());
    }
}
