package io.slipway.cli.team;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.quota.Amounts;
import io.slipway.cli.terminal.Table;
import io.slipway.client.RoleQuota;
import io.slipway.client.Team;
import io.slipway.client.json.Json;
import io.slipway.runtime.text.EscapedText;
import java.util.List;
import picocli.CommandLine.Command;

/** Lists the teams. */
@Command(
        name = "list",
        aliases = "ls",
        description = "Lists the teams, with the use of their quotas.",
        footer = {"%nExamples:", "  slipway team list", "  slipway team list --json"})
final class TeamList extends ApiCommand {
    TeamList(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        List<Team.Summary> teams = client().teams().list();
        if (json()) {
            terminal().json(Json.records(teams));
        } else if (teams.isEmpty()) {
            terminal().line("There are no teams. An admin sets one up with 'slipway team create'.");
        } else {
            Table table = new Table("TEAM", "UNIX USER", "CPUS", "MEM", "WORKLOADS", "DESCRIPTION");
            teams.forEach(team -> table.row(
                    team.name(),
                    team.unixUser().map(Team.UnixUser::name).orElse(""),
                    Amounts.use(new RoleQuota(team.name(), team.quota()), "cpus"),
                    Amounts.use(new RoleQuota(team.name(), team.quota()), "mem"),
                    OneTeam.workloads(team),
                    EscapedText.line(team.description())));
            table.print(terminal());
        }
    }
}
