package io.slipway.cli.master;

import io.slipway.cli.command.Finalization;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import picocli.CommandLine.Command;

/** Finalizes an upgrade. */
@Command(
        name = "finalize",
        description = {
            "Finalizes an upgrade: raises the format level of the log, which enables the features that need it.",
            "The previous release cannot read the log afterwards. It is refused while a master or an agent is not"
                    + " upgraded, or a master does not respond. It can be repeated.",
            "It then enforces policies and closes the ports of tasks to machines outside, if nothing would be refused."
        },
        footer = {"%nExamples:", "  slipway master finalize", "  slipway master finalize --json"})
final class MasterFinalize extends ApiCommand {
    MasterFinalize(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        Finalization.run(client(), true, terminal(), json());
    }
}
