package io.slipway.cli.release;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.Release;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code slipway release retry}. */
@Command(
        name = "retry",
        description = "Releases the versions of a failed release again, with the same strategy, steps and checks.",
        footer = {"%nExamples:", "  slipway release retry /shop/cart"})
final class ReleaseRetry extends ApiCommand {
    @Parameters(paramLabel = "RELEASE", description = Releases.PARAMETER)
    private String id = "";

    ReleaseRetry(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        Release now = client().releases().retry(Releases.get(client(), id).id());
        if (json()) {
            terminal().json(now.json());
        } else {
            terminal().line("Started release " + now.id() + ". " + Releases.follow(now));
        }
    }
}
