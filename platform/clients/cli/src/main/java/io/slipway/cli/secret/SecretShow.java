package io.slipway.cli.secret;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Table;
import io.slipway.client.Secret;
import io.slipway.client.SlipwayClient;
import io.slipway.runtime.text.Format;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Shows the versions and users of a secret. */
@Command(
        name = "show",
        aliases = "history",
        description = "Shows the versions of a secret and what uses it, never a value.",
        footer = {"%nExamples:", "  slipway secret show shop/db-password"})
final class SecretShow extends ApiCommand {
    @Parameters(paramLabel = "PATH", description = "Name of the secret.")
    private String path = "";

    SecretShow(Context context) {
        super(context);
    }

    static Secret get(SlipwayClient client, String path) {
        return client.secrets()
                .describe(path)
                .orElseThrow(() ->
                        new CommandException("there is no secret '" + path + "'; 'slipway secret list' lists them"));
    }

    @Override
    protected void run() {
        Secret secret = get(client(), path);
        if (json()) {
            terminal().json(secret.json());
            return;
        }
        Table versions = new Table("VERSION", "AGE", "VALUE");
        for (Secret.Version version : secret.versions()) {
            versions.row(
                    version.number() + (version.equals(secret.versions().get(0)) ? " (current)" : ""),
                    version.created().isEmpty() ? "-" : Format.since(version.created(), now()),
                    version.restores() == 0 ? "new" : "of version " + version.restores());
        }
        versions.print(terminal());
        terminal().line("");
        if (secret.users().isEmpty()) {
            terminal().line("No app, pod or job uses it.");
            return;
        }
        Table users = new Table("USED BY", "KIND", "NOTE");
        secret.users()
                .forEach(user -> users.row(user.id().isEmpty() ? "(hidden)" : user.id(), user.kind(), note(user)));
        users.print(terminal());
    }

    private static String note(Secret.User user) {
        if (user.outdated() > 0) {
            return Format.count(user.outdated(), "instance") + " started before the current version";
        }
        return user.required() ? "-" : "a package that may read it while it runs";
    }
}
