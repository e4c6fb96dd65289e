package io.slipway.cli.secret;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.ClientException;
import io.slipway.client.json.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Deletes a secret. */
@Command(
        name = "delete",
        description = {
            "Deletes a secret.",
            "Running tasks keep the value, but apps that refer to the secret cannot start new tasks."
        },
        footer = {"%nExamples:", "  slipway secret delete shop/db-password"})
final class SecretDelete extends ApiCommand {
    @Parameters(paramLabel = "PATH", description = "Name of the secret.")
    private String path = "";

    SecretDelete(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        try {
            client().secrets().remove(path);
        } catch (ClientException e) {
            if (e.status() != 404) {
                throw e;
            }
            throw new CommandException("there is no secret '" + path + "'; 'slipway secret list' lists them");
        }
        if (json()) {
            terminal().json(Json.object().with("path", path).with("deleted", true));
        } else {
            terminal().line("Secret " + path + " was deleted.");
        }
    }
}
