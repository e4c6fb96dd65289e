package io.slipway.cli.team;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.Context;
import io.slipway.client.Team;
import io.slipway.client.TeamChange;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Changes a team. */
@Command(
        name = "update",
        description = {
            "Changes the members, quota, pool and names of a team. What is not given stays.",
            "Owners can change its description, members, groups and CI accounts. The rest is for admins."
        },
        footer = {
            "%nExamples:",
            "  slipway team update shop --viewer eve --cpus 12 --vip /cart",
            "  slipway team update shop --owner ann --receiver-host hooks.slack.com",
            "  slipway team update shop --account deploy",
            "  slipway team update bank --pool secure --exclusive",
            "  slipway team update shop --remove --developer bob --host old.example.com"
        })
final class TeamUpdate extends OneTeam {
    @Option(
            names = "--remove",
            description = "Remove the given members, groups, CI accounts and names instead of adding them.")
    private boolean remove;

    @Mixin
    private TeamOptions options = new TeamOptions();

    TeamUpdate(Context context) {
        super(context);
    }

    @Override
    Team team(String name) {
        TeamChange change = remove ? options.removing() : options.adding();
        if (change.equals(TeamChange.NONE)) {
            throw CommandException.usage("nothing to change: give an option such as --developer, --cpus or --host.");
        }
        return client().teams().update(name, change, options.force());
    }
}
