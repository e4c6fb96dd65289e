package io.slipway.cli.backup;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.json.Json;
import io.slipway.runtime.files.WholeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes the state of the cluster to a file. */
@Command(
        name = "backup",
        description = {
            "Writes the state of the cluster to a file, or manages scheduled, encrypted backups.",
            "FILE is not encrypted. It has a checksum and is consistent as of one moment. The cluster keeps running."
                    + " 'slipway restore' starts a cluster from it."
        },
        footer = {
            "%nExamples:",
            "  slipway backup /backup/slipway-$(date +%%F).backup",
            "  slipway backup schedule --to /var/backups/slipway --key-file backup.key",
            "  slipway backup status"
        },
        subcommands = {
            BackupScheduleCommand.class,
            BackupStatusCommand.class,
            BackupRunCommand.class,
            BackupListCommand.class,
            BackupVerifyCommand.class,
            BackupFetchCommand.class
        })
public final class BackupCommand extends ApiCommand {
    @Parameters(paramLabel = "FILE", arity = "0..1", description = "Output file. It must not exist yet.")
    private Path file = Path.of("");

    @Option(names = "--force", description = "Overwrite the file if it exists.")
    private boolean force;

    BackupCommand(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        if (file.toString().isEmpty()) {
            throw CommandException.usage(
                    "name a FILE to write, or one of schedule, status, run, list, verify and fetch");
        }
        if (Files.exists(file) && !force) {
            throw new CommandException("the file " + file + " already exists; name another file, or use --force");
        }
        byte[] bytes = client().masters().backup();
        try {
            WholeFile.write(file, out -> out.write(bytes));
        } catch (IOException e) {
            throw new CommandException("cannot write the backup to " + file + ": " + e.getMessage());
        }
        if (json()) {
            terminal().json(Json.object().with("file", file.toString()).with("bytes", bytes.length));
        } else {
            terminal().line("Wrote the backup to " + file + " (" + bytes.length + " bytes).");
        }
    }
}
