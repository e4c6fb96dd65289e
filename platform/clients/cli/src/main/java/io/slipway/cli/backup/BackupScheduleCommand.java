package io.slipway.cli.backup;

import io.slipway.cli.command.BackupOptions;
import io.slipway.cli.command.BackupReport;
import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.Context;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Sets or changes the schedule of encrypted backups, and takes one. */
@Command(
        name = "schedule",
        description = {
            "Sets or changes the schedule of encrypted backups, and takes one.",
            "Options that are left out keep their values. On a cluster from 'slipway install' use"
                    + " 'slipway install backup', which adds the installer's files."
        },
        footer = {
            "%nExamples:",
            "  slipway backup schedule --to /var/backups/slipway --key-file backup.key",
            "  slipway backup schedule --cron '30 2 * * *' --keep 7",
            "  slipway backup schedule --key-file new.key --change-key",
            "  slipway backup schedule --off"
        })
final class BackupScheduleCommand extends BackupVerb {
    @Mixin
    private BackupOptions options = new BackupOptions();

    @Option(names = "--off", description = "Remove the schedule. Existing backups stay.")
    private boolean off;

    BackupScheduleCommand(Context context) {
        super(context);
    }

    @Override
    void execute() {
        BackupReport report = new BackupReport(terminal(), json());
        if (off && !options.isEmpty()) {
            throw CommandException.usage("--off removes the schedule; leave out the options that set one");
        }
        if (off) {
            report.show(client().backups().switchOff());
        } else {
            options.apply(client().backups(), terminal());
            report.run(client().backups());
        }
    }
}
