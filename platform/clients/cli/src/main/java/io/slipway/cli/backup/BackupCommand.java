package io.slipway.cli.backup;

import io.slipway.backups.file.LogKeyUse;
import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.volume.VolumeBackupCommand;
import io.slipway.client.json.Json;
import io.slipway.runtime.files.WholeFile;
import io.slipway.runtime.words.Suggestions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Writes the state of the cluster to a file. */
@Command(
        name = "backup",
        description = {
            "Writes the state of the cluster to a file, or manages scheduled, encrypted backups.",
            "FILE is only encrypted if the log is, and then needs the log's key. It has a checksum and is consistent as"
                    + " of one moment. The cluster keeps running."
                    + " 'slipway restore' starts a cluster from it."
        },
        footer = {
            "%nExamples:",
            "  slipway backup /backup/slipway-$(date +%%F).backup",
            "  slipway backup schedule --to /var/backups/slipway --key-file backup.key",
            "  slipway backup status",
            "  slipway backup volume restore /shop/db"
        },
        subcommands = {
            BackupScheduleCommand.class,
            BackupStatusCommand.class,
            BackupRunCommand.class,
            BackupListCommand.class,
            BackupVerifyCommand.class,
            BackupReadBackCommand.class,
            BackupRehearseCommand.class,
            BackupFetchCommand.class,
            VolumeBackupCommand.class
        })
public final class BackupCommand extends ApiCommand {
    @Parameters(paramLabel = "FILE", arity = "0..1", description = "Output file. It must not exist yet.")
    private Path file = Path.of("");

    @Option(names = "--force", description = "Overwrite the file if it exists.")
    private boolean force;

    @Spec
    private @Nullable CommandSpec spec;

    BackupCommand(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        if (file.toString().isEmpty()) {
            throw CommandException.usage(
                    "name a FILE to write, or one of schedule, status, run, list, verify, read-back, rehearse,"
                            + " fetch and volume");
        }
        if (Files.exists(file) && !force) {
            throw new CommandException(
                    "the file " + file + " already exists; name another file, or use --force." + verbHint());
        }
        byte[] bytes = client().masters().backup();
        try {
            WholeFile.writePrivate(file, out -> out.write(bytes));
        } catch (IOException e) {
            throw new CommandException("cannot write the backup to " + file + ": " + e.getMessage());
        }
        LogKeyUse use = LogKeyUse.of(bytes);
        String protection = use.needed()
                ? " is encrypted. To restore it you also need " + use.advice() + "."
                : " is not encrypted, and holds the cluster's secrets.";
        terminal().note("The file " + file + protection + verbHint());
        if (json()) {
            Json written = Json.object().with("file", file.toString()).with("bytes", bytes.length);
            terminal().json(use.key().map(key -> written.with("logKey", key)).orElse(written));
        } else {
            terminal().line("Wrote the backup to " + file + " (" + bytes.length + " bytes).");
        }
    }

    /** A mistyped verb is taken for a file, and so is {@code volume} without a verb of its own. */
    private String verbHint() {
        Set<String> verbs =
                new LinkedHashSet<>(Objects.requireNonNull(spec).subcommands().keySet());
        verbs.add("volume");
        return Suggestions.nearest(String.valueOf(file.getFileName()), verbs)
                .map(verb -> " Did you mean 'slipway backup " + verb + (verb.equals("volume") ? " --help'?" : "'?"))
                .orElse("");
    }
}
