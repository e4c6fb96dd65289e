package io.slipway.cli.backup;

import io.slipway.cli.command.BackupReport;
import io.slipway.cli.connection.Context;
import picocli.CommandLine.Command;

/** Shows the schedule, the last good backup, and why the last one failed. */
@Command(
        name = "status",
        description = {"Shows the schedule, the last good backup, and why the last one failed."},
        footer = {"%nExamples:", "  slipway backup status", "  slipway backup status --json"})
final class BackupStatusCommand extends BackupVerb {

    BackupStatusCommand(Context context) {
        super(context);
    }

    @Override
    void execute() {
        new BackupReport(terminal(), json())
                .show(client().backups().status(), BackupReport.covered(client().backups()));
    }
}
