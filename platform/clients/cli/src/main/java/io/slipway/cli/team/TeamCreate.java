package io.slipway.cli.team;

import io.slipway.cli.connection.Context;
import io.slipway.client.Team;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Sets up a team. */
@Command(
        name = "create",
        description = {
            "Sets up a team: its path, role, quota, members, Unix user and names in the network.",
            "The path may have apps already. A team that exists is refused; 'slipway team update' changes it."
        },
        footer = {
            "%nExamples:",
            "  slipway team create shop --developer ann,bob --cpus 8 --mem 16g",
            "  slipway team create bank --developer-group bank-devs --host '*.bank.example'"
        })
final class TeamCreate extends OneTeam {
    @Mixin
    private TeamOptions options = new TeamOptions();

    TeamCreate(Context context) {
        super(context);
    }

    @Override
    Team team(String name) {
        return client().teams().create(name, options.adding(), options.force());
    }
}
