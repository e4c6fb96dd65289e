package io.slipway.cli.backup;

import io.slipway.backups.store.StoredBackup;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Table;
import io.slipway.client.json.Json;
import io.slipway.runtime.text.Format;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Lists scheduled backups, newest first. */
@Command(
        name = "list",
        description = {"Lists scheduled backups, newest first."},
        footer = {"%nExamples:", "  slipway backup list", "  slipway backup list --from /mnt/backups"})
final class BackupListCommand extends BackupVerb {
    @Mixin
    private BackupSource source = new BackupSource();

    BackupListCommand(Context context) {
        super(context);
    }

    @Override
    void execute() {
        List<StoredBackup> backups = source.list(this::client);
        if (json()) {
            terminal()
                    .json(Json.records(backups.stream().map(StoredBackup::file).toList()));
        } else if (backups.isEmpty()) {
            terminal().line("There are no backups.");
        } else {
            Table table = new Table("NAME", "AGE", "BYTES", "KEY");
            backups.forEach(backup -> table.row(
                    backup.name(),
                    Format.since(backup.time().toString(), now()),
                    Format.number(backup.bytes()),
                    backup.key()));
            table.print(terminal());
        }
    }
}
