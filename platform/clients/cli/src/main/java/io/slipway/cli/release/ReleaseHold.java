package io.slipway.cli.release;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.Release;
import io.slipway.deploy.watch.ReleaseProgress;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code slipway release hold}. */
@Command(
        name = "hold",
        description = "Keeps a blue-green or canary release at its present share of requests. Its checks go on.",
        footer = {"%nExamples:", "  slipway release hold /shop/cart"})
final class ReleaseHold extends ApiCommand {
    @Parameters(paramLabel = "RELEASE", description = Releases.PARAMETER)
    private String id = "";

    ReleaseHold(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        Release now = client().releases().hold(Releases.get(client(), id).id());
        if (json()) {
            terminal().json(now.json());
        } else {
            terminal().line("Release " + now.id() + " is held; " + ReleaseProgress.choices(now) + ".");
        }
    }
}
