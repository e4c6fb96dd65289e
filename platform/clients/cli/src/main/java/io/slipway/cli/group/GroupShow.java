package io.slipway.cli.group;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Prints the definition of a group. */
@Command(
        name = "show",
        description = {"Prints the definition of a group with everything below it, as JSON."},
        footer = {"%nExamples:", "  slipway group show /shop"})
final class GroupShow extends ApiCommand {
    @Parameters(index = "0", paramLabel = "GROUP", description = "Id of the group.")
    private String id = "";

    GroupShow(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        terminal().json(Group.get(client(), id).json());
    }
}
