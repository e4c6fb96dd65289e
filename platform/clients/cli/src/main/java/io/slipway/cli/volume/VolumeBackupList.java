package io.slipway.cli.volume;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Table;
import io.slipway.client.Backups.Snapshot;
import io.slipway.client.json.Json;
import io.slipway.runtime.text.Format;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Lists the backups of a volume, newest first. */
@Command(
        name = "list",
        description = {"Lists the backups of a volume, newest first."},
        footer = {"%nExamples:", "  slipway backup volume list /shop/db"})
final class VolumeBackupList extends ApiCommand {
    @Mixin
    private final DataChoice choice = new DataChoice();

    VolumeBackupList(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        List<Snapshot> all = client().backups().snapshots(choice.one(client()));
        if (json()) {
            terminal().json(Json.array(all.stream().map(Snapshot::json).toList()));
        } else if (all.isEmpty()) {
            terminal().line("This volume has no backups. " + VolumeBackupRestore.EARLIER);
        } else {
            Table table = new Table("SNAPSHOT", "TAKEN", "AGE", "BYTES");
            all.forEach(one -> table.row(
                    String.valueOf(one.number()),
                    one.time().toString().replaceFirst("\\.\\d+", ""),
                    Format.since(one.time().toString(), now()),
                    Format.number(one.bytes())));
            table.print(terminal());
            List<String> damaged = all.stream()
                    .filter(Snapshot::damaged)
                    .map(one -> String.valueOf(one.number()))
                    .toList();
            if (!damaged.isEmpty()) {
                terminal()
                        .note("The repository of " + String.join(", ", damaged)
                                + " has damage. A restore verifies all files, and changes nothing if one is affected.");
            }
        }
    }
}
