package io.slipway.cli.master;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.json.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Removes a master from the cluster. */
@Command(
        name = "remove",
        aliases = "rm",
        description = {
            "Removes a master from the cluster.",
            "Stop it afterwards. A leader hands over leadership first. The command is refused if too few"
                    + " masters would be left to commit changes."
        },
        footer = {"%nExamples:", "  slipway master remove m2"})
final class MasterRemove extends ApiCommand {
    @Parameters(paramLabel = "ID", description = "Id of the master, as 'slipway master list' shows it.")
    private String id = "";

    @Option(names = "--force", description = "Remove the master even if it responds and another one does not.")
    private boolean force;

    MasterRemove(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        if (!client().masters().remove(id, force)) {
            MemberChange.until(
                    context(),
                    client(),
                    "master '" + id + "' to leave",
                    all -> all.stream().noneMatch(one -> one.id().equals(id)));
        }
        if (json()) {
            terminal().json(Json.object().with("master", id).with("state", "removed"));
        } else {
            terminal().line("Master " + id + " was removed from the cluster. You can stop it now.");
        }
    }
}
