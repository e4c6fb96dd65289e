package io.slipway.cli.secret;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.Secret;
import io.slipway.client.json.Json;
import java.util.List;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Gives a secret an earlier value. */
@Command(
        name = "rollback",
        description = {"Gives a secret an earlier value, as a new version.", "Repeating it goes further back."},
        footer = {
            "%nExamples:",
            "  slipway secret rollback shop/db-password --restart --force",
            "  slipway secret rollback shop/db-password --to 3"
        })
final class SecretRollback extends ApiCommand {
    @Parameters(paramLabel = "PATH", description = "Name of the secret.")
    private String path = "";

    @Option(
            names = "--to",
            paramLabel = "VERSION",
            description = "Number from 'slipway secret show'. Default: the previous one.")
    private @Nullable Integer to;

    @Option(names = "--restart", description = "Restart the apps and pods that use the secret.")
    private boolean restart;

    @Mixin
    private Restarts restarts = new Restarts();

    SecretRollback(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        restarts.check(restart);
        Secret.Version before = SecretShow.get(client(), path).versions().get(0);
        client().secrets().rollBack(path, to == null ? OptionalInt.empty() : OptionalInt.of(to));
        Secret.Version now = SecretShow.get(client(), path).versions().get(0);
        if (!json()) {
            terminal()
                    .line("Secret " + path
                            + (now.equals(before)
                                    ? " has that value already."
                                    : " has the value of version " + now.restores() + " again, as version "
                                            + now.number() + "."));
        }
        List<String> restarted = restarts.afterChange(context(), client(), path, restart);
        if (json()) {
            terminal()
                    .json(Json.object()
                            .with("path", path)
                            .with("version", now.number())
                            .with("restarted", Json.texts(restarted)));
        }
    }
}
