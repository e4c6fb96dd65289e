package io.slipway.cli.secret;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.json.Json;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows a secret. */
@Command(
        name = "get",
        description = {
            "Prints the value of a secret.",
            "If the cluster requires a login, the audit log records who read it."
        },
        footer = {
            "%nExamples:",
            "  slipway secret get jenkins/admin-password",
            "  slipway secret get shop/db-password --at 3"
        })
final class SecretGet extends ApiCommand {
    @Parameters(paramLabel = "PATH", description = "Name of the secret.")
    private String path = "";

    @Option(
            names = "--at",
            paramLabel = "VERSION",
            description = "Number from 'slipway secret show'. Default: the current one.")
    private @Nullable Integer version;

    SecretGet(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        String value = version != null
                ? client().secrets().value(SecretShow.get(client(), path).path(), version)
                : client().secrets()
                        .find(path)
                        .orElseThrow(() -> new CommandException(
                                "there is no secret '" + path + "'; 'slipway secret list' lists them"));
        if (json()) {
            terminal().json(Json.object().with("path", path).with("value", value));
        } else {
            terminal().line(value);
        }
    }
}
