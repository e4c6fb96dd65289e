package io.slipway.cli.quota;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.json.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Deletes the quota of a role. */
@Command(
        name = "remove",
        aliases = "rm",
        description = "Deletes the quota of a role, with all limits and guarantees.",
        footer = {"%nExamples:", "  slipway quota remove jenkins"})
final class QuotaRemove extends ApiCommand {
    @Parameters(paramLabel = "ROLE", description = "Role, such as jenkins.")
    private String role = "";

    QuotaRemove(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        client().quotas().remove(role);
        if (json()) {
            terminal().json(Json.object().with("role", role).with("quota", Json.NULL));
        } else {
            terminal().line("The quota of role " + role + " was deleted.");
        }
    }
}
