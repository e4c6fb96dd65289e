package io.slipway.cli.backup;

import io.slipway.cli.command.BackupReport;
import io.slipway.cli.connection.Context;
import picocli.CommandLine.Command;

/** Takes a scheduled backup now, and waits until it is verified. */
@Command(
        name = "run",
        description = {"Takes a scheduled backup now, and waits until it is verified."},
        footer = {"%nExamples:", "  slipway backup run"})
final class BackupRunCommand extends BackupVerb {

    BackupRunCommand(Context context) {
        super(context);
    }

    @Override
    void execute() {
        new BackupReport(terminal(), json()).run(client().backups());
    }
}
