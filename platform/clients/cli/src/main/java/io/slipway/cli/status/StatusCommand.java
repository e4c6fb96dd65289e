package io.slipway.cli.status;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import picocli.CommandLine.Command;

/** {@code slipway status} with all options. */
@Command(
        name = "status",
        description = "Shows the state of the whole cluster on one page.",
        footer = {"%nExamples:", "  slipway status", "  slipway status --json --url http://10.0.0.5:7070"})
public final class StatusCommand extends ApiCommand {
    /** @param context the environment of the command */
    public StatusCommand(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        StatusPage.of(client(), url()).print(terminal(), json());
    }
}
