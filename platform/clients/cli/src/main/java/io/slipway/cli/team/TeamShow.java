package io.slipway.cli.team;

import io.slipway.cli.connection.Context;
import io.slipway.client.Team;
import picocli.CommandLine.Command;

/** Shows a team. */
@Command(
        name = "show",
        description = "Shows a team: members, Unix user, secrets, policy, use of its quota, and names in the network.",
        footer = {"%nExamples:", "  slipway team show shop", "  slipway team show shop --json"})
final class TeamShow extends OneTeam {
    TeamShow(Context context) {
        super(context);
    }

    @Override
    Team team(String name) {
        return client().teams().get(name);
    }
}
