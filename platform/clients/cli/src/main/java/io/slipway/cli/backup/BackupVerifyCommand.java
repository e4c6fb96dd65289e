package io.slipway.cli.backup;

import io.slipway.backups.file.BackupFile;
import io.slipway.backups.file.BackupKey;
import io.slipway.backups.file.GivenKey;
import io.slipway.backups.file.LogKeyUse;
import io.slipway.backups.file.LogKeyring;
import io.slipway.backups.file.OpenedBackup;
import io.slipway.backups.store.StoredBackup;
import io.slipway.cli.connection.Context;
import io.slipway.client.json.Json;
import io.slipway.runtime.text.Format;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Checks that a backup is intact, and that your key opens it. */
@Command(
        name = "verify",
        description = {
            "Checks that a backup is intact, and that your key opens it.",
            "A local file needs no cluster. The key never leaves this machine."
        },
        footer = {
            "%nExamples:",
            "  slipway backup verify --key-file backup.key",
            "  slipway backup verify ./latest.backup --key-file backup.key"
        })
final class BackupVerifyCommand extends BackupVerb {
    @Parameters(
            paramLabel = "FILE|NAME",
            arity = "0..1",
            description = "Local file, or name in 'slipway backup list'. Default: the newest.")
    private String name = "";

    @Option(names = "--key-file", paramLabel = "FILE", description = "Key of an encrypted backup.")
    private @Nullable Path keyFile;

    @Mixin
    private BackupSource source = new BackupSource();

    BackupVerifyCommand(Context context) {
        super(context);
    }

    @Override
    void execute() {
        String chosen = name.isEmpty() ? source.newest(this::client) : name;
        boolean local = !name.isEmpty()
                && !source.isGiven()
                && (Files.exists(Path.of(name)) || StoredBackup.parse(name, 0).isEmpty());
        Optional<Path> named = Optional.ofNullable(keyFile);
        GivenKey key =
                local ? GivenKey.of(named, Path.of(name)) : new GivenKey(named.map(BackupKey::read), LogKeyring.NONE);
        OpenedBackup backup = local
                ? BackupFile.open(Path.of(name), key.backup())
                : BackupFile.open(source.read(chosen, this::client), chosen, key.backup());
        LogKeyUse use = LogKeyUse.of(backup.state());
        named.ifPresent(any -> use.check(key.log(), chosen));
        String plain = !use.needed()
                ? " and not encrypted."
                : named.isPresent() ? ", and the key file has its key." : ". It needs " + use.advice() + ".";
        List<String> files =
                backup.installer().map(it -> List.copyOf(it.files().keySet())).orElse(List.of());
        if (json()) {
            terminal()
                    .json(Json.object()
                            .with("name", chosen)
                            .with("cluster", backup.cluster())
                            .with("encrypted", backup.time().isPresent() || use.needed())
                            .with(
                                    "time",
                                    backup.time()
                                            .map(time -> Json.of(time.toString()))
                                            .orElse(Json.NULL))
                            .with("installerFiles", Json.texts(files)));
        } else {
            terminal()
                    .line((local ? "The local file " : "") + chosen + " is intact"
                            + backup.time()
                                    .map(time -> ", and the key opens it. It is from " + time + ".")
                                    .orElse(plain));
            terminal()
                    .line("It has the state of the cluster '" + backup.cluster() + "' and "
                            + (files.isEmpty() ? "no files" : Format.count(files.size(), "file"))
                            + " of the installer.");
        }
    }
}
