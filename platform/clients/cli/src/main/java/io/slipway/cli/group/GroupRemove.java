package io.slipway.cli.group;

import io.slipway.cli.app.ChangeCommand;
import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.Consent;
import io.slipway.cli.connection.Context;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Deletes a group. */
@Command(
        name = "remove",
        aliases = "rm",
        description = {
            "Stops and deletes a group with all apps and pods below it.",
            "Their persistent data is kept unless --wipe is given."
        },
        footer = {"%nExamples:", "  slipway group remove /shop --wait", "  slipway group remove /staging --wipe --yes"})
final class GroupRemove extends ChangeCommand {
    @Parameters(index = "0", paramLabel = "GROUP", description = "Id of the group.")
    private String id = "";

    @Option(names = "--wipe", description = "Delete their persistent data, too. This cannot be undone.")
    private boolean wipe;

    @Option(names = "--force", description = "Cancel another deployment that is changing the group.")
    private boolean force;

    @Mixin
    private Consent consent = new Consent();

    GroupRemove(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        Group group = Group.get(client(), id);
        if (group.id().equals("/")) {
            throw CommandException.usage(
                    "GROUP '" + id + "' is the root, with everything in the cluster; name a group below it.");
        }
        List<String> members = group.members();
        if (!members.isEmpty()) {
            consent.require(
                    context(),
                    () -> "Delete " + String.join(", ", members) + (wipe ? " with their data?" : "?"),
                    "nothing was deleted");
        }
        report(
                client().groups().remove(group.id(), force, wipe),
                members,
                "Deleted group " + group.id() + (wipe ? " and its data" : ""));
    }
}
