package io.slipway.cli.group;

import io.slipway.cli.app.ChangeCommand;
import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.Consent;
import io.slipway.cli.connection.Context;
import io.slipway.client.Change;
import java.util.List;
import java.util.stream.Stream;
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
            "The jobs of its releases go with it. Persistent data is kept unless --wipe is given."
        },
        footer = {
            "%nExamples:",
            "  slipway group remove /shop --wait",
            "  slipway group remove /staging --wipe --secrets --yes"
        })
final class GroupRemove extends ChangeCommand {
    @Parameters(index = "0", paramLabel = "GROUP", description = "Id of the group.")
    private String id = "";

    @Option(names = "--wipe", description = "Delete their persistent data, too. This cannot be undone.")
    private boolean wipe;

    @Option(names = "--secrets", description = "Delete the secrets below its path, too, unless others use them.")
    private boolean secrets;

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
        Belongings belongings = new Belongings(client(), group);
        List<String> all = Stream.concat(members.stream(), belongings.removable(secrets).stream())
                .toList();
        boolean elsewhere = guard().removing(group.id(), wipe);
        boolean whole = wipe && guard().wiping(group.id(), members).isEmpty() && !elsewhere;
        if (!all.isEmpty() || wipe) {
            consent.require(
                    context(),
                    () -> "Delete " + String.join(", ", all.isEmpty() ? List.of(group.id()) : all)
                            + (wipe ? " with their data?" : "?"),
                    "nothing was deleted");
        }
        Change change = client().groups().remove(group.id(), force, wipe);
        belongings.remove(secrets, terminal()::note);
        reportRemoval(
                change,
                members,
                "Deleted group " + group.id()
                        + (wipe ? " and its data" + (whole ? "" : ", except for what stays") : ""));
    }
}
