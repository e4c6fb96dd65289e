package io.slipway.cli.secret;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.json.Json;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Restarts the users of a secret. */
@Command(
        name = "restart",
        description = {
            "Restarts the apps and pods that use a secret, so that they get its current value.",
            "Each follows its upgrade strategy. Jobs get the value with their next run."
        },
        footer = {"%nExamples:", "  slipway secret restart shop/db-password --wait"})
final class SecretRestart extends ApiCommand {
    @Parameters(paramLabel = "PATH", description = "Name of the secret.")
    private String path = "";

    @Mixin
    private Restarts restarts = new Restarts();

    SecretRestart(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        List<String> restarted = restarts.run(context(), client(), path);
        if (json()) {
            terminal().json(Json.object().with("path", path).with("restarted", Json.texts(restarted)));
        } else {
            terminal()
                    .line(
                            restarted.isEmpty()
                                    ? "No running app or pod uses " + path + "."
                                    : restarts.summary(restarted));
        }
    }
}
