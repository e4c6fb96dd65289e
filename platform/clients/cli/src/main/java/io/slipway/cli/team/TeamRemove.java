package io.slipway.cli.team;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Consent;
import io.slipway.cli.connection.Context;
import io.slipway.client.json.Json;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Removes a team. */
@Command(
        name = "remove",
        aliases = "rm",
        description = {
            "Removes a team with its group, quota, policy and names, and its members' roles for its path.",
            "It also deletes its CI accounts, receivers, silences, logs and earlier versions, and lists what stays.",
            "Remove its apps, pods and jobs first. The members keep their accounts."
        },
        footer = {"%nExamples:", "  slipway team remove shop", "  slipway team remove shop --wipe --yes"})
final class TeamRemove extends ApiCommand {
    @Parameters(paramLabel = "TEAM", description = "Name of the team.")
    private String name = "";

    @Option(
            names = "--wipe",
            description = "Also delete its secrets and the volumes of its deleted apps, after a question.")
    private boolean wipe;

    @Mixin
    private Consent consent = new Consent();

    TeamRemove(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        if (wipe) {
            guard().deleting(guard().volumes("/" + name).stream()
                    .filter(one -> one.isRecorded() && !one.kind().equals("engine"))
                    .toList());
            consent.require(
                    context(),
                    () -> "Delete the team " + name + " with its secrets and the data in its volumes?",
                    "nothing was deleted");
        }
        List<String> stays = client().teams().removeAndReport(name, wipe);
        if (json()) {
            terminal()
                    .json(Json.object().with("name", name).with("removed", true).with("stays", Json.texts(stays)));
        } else {
            terminal().line("Removed the team " + name + ".");
            stays.forEach(terminal()::note);
        }
    }
}
