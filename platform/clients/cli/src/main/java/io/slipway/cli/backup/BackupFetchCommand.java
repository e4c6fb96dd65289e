package io.slipway.cli.backup;

import io.slipway.backups.file.BackupException;
import io.slipway.backups.file.BackupFile;
import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.Context;
import io.slipway.client.json.Json;
import io.slipway.runtime.files.WholeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Copies a scheduled backup to this machine, and checks its checksum. */
@Command(
        name = "fetch",
        description = {
            "Copies a scheduled backup to this machine, and checks its checksum.",
            "It stays encrypted. With --from no cluster is needed."
        },
        footer = {
            "%nExamples:",
            "  slipway backup fetch --output latest.backup",
            "  slipway backup fetch --from s3://backups/prod --s3-credentials-file s3.txt \\",
            "      --s3-endpoint https://minio.example.com:9000"
        })
final class BackupFetchCommand extends BackupVerb {
    @Parameters(
            paramLabel = "NAME",
            arity = "0..1",
            description = "Name in 'slipway backup list'. Default: the newest.")
    private String name = "";

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            description = "Output file. Default: the backup's name.")
    private @Nullable Path output;

    @Option(names = "--force", description = "Overwrite the file if it exists.")
    private boolean force;

    @Mixin
    private BackupSource source = new BackupSource();

    BackupFetchCommand(Context context) {
        super(context);
    }

    @Override
    void execute() {
        String chosen = name.isEmpty() ? source.newest(this::client) : name;
        Path file = output == null ? Path.of(chosen) : output;
        if (Files.exists(file) && !force) {
            throw new CommandException(
                    "the file " + file + " already exists; name another in --output, or use --force");
        }
        byte[] bytes = source.read(chosen, this::client);
        BackupFile.check(bytes, chosen);
        try {
            WholeFile.writePrivate(file, out -> out.write(bytes));
        } catch (IOException e) {
            throw new BackupException("cannot write the backup to " + file, e);
        }
        if (json()) {
            terminal()
                    .json(Json.object()
                            .with("name", chosen)
                            .with("file", file.toString())
                            .with("bytes", bytes.length));
        } else {
            terminal()
                    .line("Wrote " + chosen + (output == null ? "" : " to " + file) + " (" + bytes.length + " bytes).");
        }
    }
}
