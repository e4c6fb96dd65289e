package io.slipway.cli.release;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.Release;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code slipway release promote}. */
@Command(
        name = "promote",
        description = "Lets a blue-green or canary release go on to its next step now.",
        footer = {"%nExamples:", "  slipway release promote /shop/cart", "  slipway release promote 97c1 --full"})
final class ReleasePromote extends ApiCommand {
    @Parameters(paramLabel = "RELEASE", description = Releases.PARAMETER)
    private String id = "";

    @Option(names = "--full", description = "Skip all steps, and do not wait for checks without data.")
    private boolean full;

    @Option(
            names = "--step",
            paramLabel = "N",
            description = "The step to approve; it fails at another, so a repeated command approves once."
                    + " Default: the present step.")
    private @Nullable Integer step;

    ReleasePromote(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        Release release = Releases.get(client(), id);
        int approved = step == null ? release.stage().map(Release.Stage::step).orElse(0) : step;
        Release now = client().releases().promote(release.id(), approved, full);
        if (json()) {
            terminal().json(now.json());
        } else {
            terminal().line("Promoted release " + now.id() + ". " + Releases.follow(now));
        }
    }
}
