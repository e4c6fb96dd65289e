package io.slipway.cli.master;

import io.slipway.backups.file.LogKeyring;
import io.slipway.cli.command.CommandException;
import io.slipway.cli.command.Encrypting;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.LogEncryption;
import io.slipway.client.json.Json;
import io.slipway.runtime.id.Ids;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Encrypts the log of a cluster that was set up without the installer. */
@Command(
        name = "encrypt",
        description = {
            "Encrypts the log with the newest key in the masters' log-key-file, and deletes what they stored before.",
            "The cluster keeps running. It is refused while a master lacks the key or does not respond, and it can be"
                    + " repeated. If the installer manages the cluster, use 'slipway install encrypt'."
        },
        footer = {
            "%nExamples:",
            "  slipway master encrypt --add-key log.key    then copy the file to all masters",
            "  slipway master encrypt",
            "  slipway master encrypt --status --json"
        })
final class MasterEncrypt extends ApiCommand {
    @Option(
            names = "--add-key",
            paramLabel = "FILE",
            description = "Only add a new key to this local file, which is created if necessary. Needs no cluster.")
    private @Nullable Path keyFile;

    @Option(names = "--status", description = "Only show whether the log is encrypted.")
    private boolean statusOnly;

    MasterEncrypt(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        if (keyFile != null && statusOnly) {
            throw CommandException.usage("--add-key and --status exclude each other; give one of them");
        }
        if (keyFile != null) {
            addKey(keyFile);
            return;
        }
        LogEncryption status = statusOnly
                ? client().masters().encryption()
                : Encrypting.run(client().masters(), context().clock());
        if (json()) {
            terminal().json(status.json());
        } else {
            terminal().line(Encrypting.describe(status));
        }
        if (!statusOnly) {
            terminal()
                    .note("Earlier files of 'slipway backup FILE' and copies of the masters' homes stay as they are.");
        }
    }

    private void addKey(Path file) {
        LogKeyring keys = LogKeyring.read(file).withNew(Ids.secure());
        keys.write(file);
        String key = keys.newest().orElseThrow();
        if (json()) {
            terminal().json(Json.object().with("file", file.toString()).with("key", key));
        } else {
            terminal()
                    .line("Added the key " + key + " to " + file
                            + ". Copy the file to the log-key-file of every master,"
                            + " and keep a copy elsewhere. Then run 'slipway master encrypt'.");
        }
    }
}
