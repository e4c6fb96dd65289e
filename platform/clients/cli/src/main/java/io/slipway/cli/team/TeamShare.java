package io.slipway.cli.team;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.Context;
import io.slipway.client.Team;
import io.slipway.client.TeamChange;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Shares names of a team. */
@Command(
        name = "share",
        description = "Reserves names in the network for a team, and lets other teams use them too.",
        footer = {
            "%nExamples:",
            "  slipway team share bank --with shop --host www.example.com",
            "  slipway team share bank --with shop --host www.example.com --remove"
        })
final class TeamShare extends OneTeam {
    @Option(names = "--with", paramLabel = "TEAM", split = ",", required = true, description = "The other team.")
    private List<String> others = new ArrayList<>();

    @Option(names = "--remove", description = "Stop sharing. Apps that have the names keep them until they drop them.")
    private boolean remove;

    @Mixin
    private NameOptions names = new NameOptions();

    TeamShare(Context context) {
        super(context);
    }

    @Override
    Team team(String name) {
        if (names.all().isEmpty()) {
            throw CommandException.usage("nothing to share: give --host, --port, --vip, --service or --dns.");
        }
        TeamChange change = TeamOptions.each(
                TeamChange.NONE,
                names.all(),
                (all, one) -> remove ? all.withoutShare(one, others) : all.withName(one, others));
        return client().teams().update(name, change, false);
    }
}
