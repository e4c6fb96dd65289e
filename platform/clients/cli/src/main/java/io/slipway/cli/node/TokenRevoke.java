package io.slipway.cli.node;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.ClientException;
import io.slipway.client.json.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Revokes a join token. */
@Command(
        name = "revoke",
        description = {"Revokes a join token.", "An agent that has already joined with it stays in the cluster."},
        footer = {"%nExamples:", "  slipway node token revoke 1f0c2a9b7d3e"})
final class TokenRevoke extends ApiCommand {
    @Parameters(paramLabel = "TOKEN", description = "Id of the token: the part before the dot.")
    private String id = "";

    TokenRevoke(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        String only = id.contains(".") ? id.substring(0, id.indexOf('.')) : id;
        try {
            client().joinTokens().revoke(only);
        } catch (ClientException e) {
            if (e.status() != 404) {
                throw e;
            }
            throw new CommandException("there is no join token '" + only + "'; 'slipway node token list' lists them");
        }
        if (json()) {
            terminal().json(Json.object().with("id", only).with("state", "revoked"));
        } else {
            terminal().line("Join token " + only + " was revoked.");
        }
    }
}
