package io.slipway.cli.backup;

import io.slipway.cli.command.BackupReport;
import io.slipway.cli.connection.Context;
import picocli.CommandLine.Command;

/** Reads all stored backups back now. */
@Command(
        name = "read-back",
        description = {
            "Reads the stored backups of the masters and of all volumes back now, and waits for the result.",
            "The leader and the agents do that, without your key. It ends with 1 if one is damaged or cannot be read."
        },
        footer = {"%nExamples:", "  slipway backup read-back", "  slipway backup read-back --json"})
final class BackupReadBackCommand extends BackupVerb {
    BackupReadBackCommand(Context context) {
        super(context);
    }

    @Override
    void execute() {
        new BackupReport(terminal(), json()).readBack(client().backups());
    }
}
