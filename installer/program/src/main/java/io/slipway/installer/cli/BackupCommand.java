package io.slipway.installer.cli;

import io.slipway.backups.file.SealingKey;
import io.slipway.cli.command.BackupOptions;
import io.slipway.cli.command.BackupReport;
import io.slipway.cli.command.CommandException;
import io.slipway.client.Backups;
import io.slipway.client.ClientException;
import io.slipway.installer.rollout.BackupFolder;
import io.slipway.installer.state.BackedUpFiles;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Schedules backups that include the installer's files. */
@Command(
        name = "backup",
        description = {
            "Schedules encrypted backups of the cluster and the installer's files, and takes one.",
            "Options that are left out keep their values. From now on the installer sends its files"
                    + " whenever it changes them."
        },
        footer = {
            "%nExamples:",
            "  slipway install backup --to /var/backups/slipway --key-file backup.key",
            "  slipway install backup --to s3://backups/prod --key-file backup.key \\",
            "      --s3-endpoint https://minio.example.com:9000 --s3-credentials-file s3.txt",
            "  slipway install backup --key-file new.key --change-key"
        })
final class BackupCommand extends HostsCommand {
    @Mixin
    private BackupOptions options = new BackupOptions();

    BackupCommand(InstallerContext context) {
        super(context);
    }

    private void warn(BackupFolder folder, String before, Backups.Status status) {
        String location = status.schedule().map(Backups.Schedule::to).orElse("");
        if (!before.isEmpty() && !before.equals(location)) {
            terminal().note("note: " + before + " gets no more backups; its files stay");
        }
        folder.warning(location, status.last().map(Backups.File::name).orElse(""))
                .ifPresent(why -> terminal().note("warning: " + why));
    }

    @Override
    void run() {
        try (Session session = session()) {
            if (session.state().clusterId().isEmpty()) {
                throw new CommandException("no cluster was installed from " + path() + "; run 'slipway install' first");
            }
            BackedUpFiles files = session.backedUpFiles();
            Backups backups =
                    session.cluster().answering(session.inventory().masters()).backups();
            Optional<String> key = backups.status().schedule().map(Backups.Schedule::key);
            if (!options.hasKey() && key.isPresent() && !key.equals(files.key().map(SealingKey::id))) {
                throw CommandException.usage("the installer does not know the key " + key.get()
                        + " of the backups; name its file in --key-file");
            }
            if (options.addsVolumes(key.isEmpty())
                    || BackupReport.covered(backups).isPresent()) {
                session.provideRestic();
            }
            BackupFolder folder = new BackupFolder(session.running());
            folder.create(given("--to", ""));
            String before =
                    backups.status().schedule().map(Backups.Schedule::to).orElse("");
            options.apply(backups, terminal()).ifPresent(files::useKey);
            files.send(backups);
            new BackupReport(terminal(), json()).run(backups);
            warn(folder, before, backups.status());
        } catch (ClientException e) {
            throw new CommandException(String.valueOf(e.getMessage()));
        }
    }
}
