package io.slipway.cli.secret;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.json.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Shows a secret. */
@Command(
        name = "get",
        description = {
            "Prints the value of a secret.",
            "If the cluster requires a login, the audit log records who read it."
        },
        footer = {"%nExamples:", "  slipway secret get jenkins/admin-password"})
final class SecretGet extends ApiCommand {
    @Parameters(paramLabel = "PATH", description = "Name of the secret.")
    private String path = "";

    SecretGet(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        String value = client().secrets()
                .find(path)
                .orElseThrow(() ->
                        new CommandException("there is no secret '" + path + "'; 'slipway secret list' lists them"));
        if (json()) {
            terminal().json(Json.object().with("path", path).with("value", value));
        } else {
            terminal().line(value);
        }
    }
}
