package io.slipway.cli.release;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.Release;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Aborts a release. */
@Command(
        name = "abort",
        description = "Aborts a running release and rolls it back, or keeps its changes with --keep.",
        footer = {"%nExamples:", "  slipway release abort 97c1", "  slipway release abort 97c1 --keep"})
final class ReleaseAbort extends ApiCommand {
    @Parameters(paramLabel = "RELEASE", description = Releases.PARAMETER)
    private String id = "";

    @Option(names = "--keep", description = "Keep all instances as they are instead of rolling back.")
    private boolean keep;

    ReleaseAbort(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        Release release = client().releases().abort(Releases.get(client(), id).id(), !keep);
        if (json()) {
            terminal().json(release.json());
        } else {
            terminal()
                    .line("Aborted release " + release.id()
                            + (keep
                                    ? "."
                                    : "; it is being rolled back. 'slipway release show " + release.id()
                                            + "' shows the result."));
        }
    }
}
