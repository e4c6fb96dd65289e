package io.slipway.cli.secret;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Consent;
import io.slipway.cli.connection.Context;
import io.slipway.client.Secret;
import io.slipway.client.json.Json;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Deletes a secret. */
@Command(
        name = "delete",
        description = {
            "Deletes a secret with all its versions.",
            "It is refused while an app, pod or job needs the secret."
        },
        footer = {"%nExamples:", "  slipway secret delete shop/db-password"})
final class SecretDelete extends ApiCommand {
    @Parameters(paramLabel = "PATH", description = "Name of the secret.")
    private String path = "";

    @Option(
            names = "--force",
            description = "Delete it although it is in use. Running tasks keep the value; new ones fail.")
    private boolean force;

    @Mixin
    private Consent consent = new Consent();

    SecretDelete(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        List<Secret.User> users = SecretShow.get(client(), path).users();
        consent.require(
                context(), () -> "Delete the secret " + path + " with all its versions?", "nothing was deleted");
        client().secrets().remove(path, force);
        users.forEach(user -> terminal()
                .note("slipway: warning: " + user.kind() + " " + (user.id().isEmpty() ? "(hidden)" : user.id())
                        + (user.required() ? " still needs it." : " may have read it, and no longer can.")));
        if (json()) {
            terminal().json(Json.object().with("path", path).with("deleted", true));
        } else {
            terminal().line("Secret " + path + " was deleted.");
        }
    }
}
