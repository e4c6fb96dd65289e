package io.slipway.cli.volume;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Table;
import io.slipway.client.Backups;
import io.slipway.client.Backups.DataVolume;
import io.slipway.client.Backups.Snapshot;
import io.slipway.client.Volumes;
import io.slipway.deploy.watch.Apps;
import io.slipway.runtime.text.Format;
import java.time.Instant;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Lists everything that has data, with its last good backup. */
@Command(
        name = "status",
        description = {"Lists everything that has data, with its last good backup."},
        footer = {"%nExamples:", "  slipway backup volume status", "  slipway backup volume status /shop --json"})
final class VolumeBackupStatus extends ApiCommand {
    @Parameters(arity = "0..1", paramLabel = "PATH", description = "An app, pod or group. Default: all.")
    private String path = "/";

    VolumeBackupStatus(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        Backups.Data data = client().backups().data(Apps.absolute(path));
        if (data.volumes().isEmpty()
                && !path.equals("/")
                && Apps.findAppOrPod(client(), Apps.absolute(path)).isPresent()) {
            data = client().backups().data(Volumes.groupOf(Apps.absolute(path))); // named volumes belong to the group
        }
        if (json()) {
            terminal().json(data.json());
            return;
        }
        Table table = new Table("DATA", "INSTANCE", "PATH", "STATE", "NODE", "LAST BACKUP", "BYTES", "NOTE");
        table.row(
                "cluster state",
                "-",
                "-",
                "present",
                "masters",
                age(data.clusterBackup()),
                "-",
                note("", data.clusterReadBack()));
        for (DataVolume one : data.volumes()) {
            table.row(
                    one.state().equals("removed") ? one.origin() : one.name(),
                    one.instance().map(String::valueOf).orElse("-"),
                    one.path(),
                    one.state(),
                    one.host(),
                    age(one.last().map(Snapshot::time)),
                    one.last().map(last -> Format.number(last.bytes())).orElse("-"),
                    note(one.pending() && one.note().isEmpty() ? "a backup is under way" : one.note(), one.readBack()));
        }
        table.print(terminal());
        if (!data.volumesOn() && !data.volumes().isEmpty()) {
            terminal()
                    .note("Volumes get no backups now. An admin starts them with 'slipway backup schedule --volumes'.");
        }
    }

    private String age(Optional<Instant> time) {
        return time.map(taken -> Format.since(taken.toString(), now()) + " ago").orElse("none");
    }

    /** Scripts read the columns, so the time of the read-back has none of its own. */
    private String note(String text, Optional<Instant> readBack) {
        return readBack.isEmpty() ? text : "read back " + age(readBack) + (text.isEmpty() ? "" : "; " + text);
    }
}
