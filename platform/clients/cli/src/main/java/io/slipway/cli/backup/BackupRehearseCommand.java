package io.slipway.cli.backup;

import io.slipway.backups.file.BackupFile;
import io.slipway.backups.file.BackupKey;
import io.slipway.backups.file.OpenedBackup;
import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Table;
import io.slipway.client.json.Json;
import io.slipway.json.JsonCodec;
import io.slipway.runtime.text.Format;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Proves that the key and the location are enough to get everything back. */
@Command(
        name = "rehearse",
        description = {
            "Restores the newest backup and all volumes in a temporary folder, and says what came back.",
            "It changes neither the cluster nor the location, and starts no task. Volumes need restic on this machine."
                    + " It ends with 1 if something cannot be restored."
        },
        footer = {
            "%nExamples:",
            "  slipway backup rehearse --key-file backup.key",
            "  slipway backup rehearse --key-file backup.key --from /mnt/backups --work-dir /var/tmp"
        })
final class BackupRehearseCommand extends BackupVerb {
    @Parameters(
            paramLabel = "NAME",
            arity = "0..1",
            description = "Name in 'slipway backup list'. Default: the newest.")
    private String name = "";

    @Option(names = "--key-file", paramLabel = "FILE", required = true, description = "Key of the backups.")
    private Path keyFile = Path.of("");

    @Option(
            names = "--work-dir",
            paramLabel = "FOLDER",
            description = "Folder with room for the largest volume. Default: that for temporary files.")
    private Path work = Path.of(System.getProperty("java.io.tmpdir"));

    @Mixin
    private BackupSource source = new BackupSource();

    private boolean complete;

    BackupRehearseCommand(Context context) {
        super(context);
    }

    @Override
    void execute() {
        BackupKey key = BackupKey.read(keyFile);
        if (!Files.isDirectory(work)) {
            throw CommandException.usage("--work-dir " + work + " is no folder; create it, or name another");
        }
        String chosen = name.isEmpty() ? source.newest(this::client) : name;
        byte[] file = source.read(chosen, this::client);
        OpenedBackup backup = BackupFile.open(file, chosen, Optional.of(key));
        Rehearsal.Result result = ServiceLoader.load(Rehearsal.class)
                .findFirst()
                .orElseThrow(() -> new CommandException("this program lacks the masters' code; run it as 'slipway'"))
                .run(file, keyFile, source.location(), work, terminal()::note);
        result = source.isGiven() ? result : withUnsaved(result);
        complete = result.volumes().stream().noneMatch(one -> one.outcome() == Rehearsal.Outcome.FAILED);
        Report report = new Report(chosen, backup.time(), backup.installer().isPresent(), complete, result);
        if (json()) {
            terminal().json(Json.parse(JsonCodec.PLAIN.bytes(report)));
        } else {
            print(report);
        }
    }

    /** Adds the volumes of the running cluster that are newer than its backups. */
    private Rehearsal.Result withUnsaved(Rehearsal.Result result) {
        Stream<Rehearsal.Volume> unsaved = client().backups().data("/").volumes().stream()
                .filter(one -> one.state().equals("present")
                        && !one.skipped()
                        && one.last().isEmpty())
                .filter(one -> result.volumes().stream()
                        .noneMatch(seen -> seen.outcome() == Rehearsal.Outcome.FAILED
                                && (seen.name() + " ").startsWith(one.name() + " ")))
                .map(one -> new Rehearsal.Volume(
                        one.title(),
                        Rehearsal.Outcome.FAILED,
                        Optional.empty(),
                        "it has no backup yet; run 'slipway backup run'"));
        return new Rehearsal.Result(
                result.apps(),
                result.jobs(),
                result.secrets(),
                result.users(),
                result.teams(),
                Stream.concat(result.volumes().stream(), unsaved).toList());
    }

    @Override
    protected int exitCode() {
        return complete ? 0 : 1;
    }

    private record Report(
            String name, Optional<Instant> time, boolean installerFiles, boolean complete, Rehearsal.Result restored) {}

    private void print(Report report) {
        Rehearsal.Result all = report.restored();
        terminal()
                .line("The key opens " + report.name() + ". It has brought back "
                        + String.join(
                                ", ",
                                Format.count(all.apps(), "app"),
                                Format.count(all.jobs(), "job"),
                                Format.count(all.secrets(), "secret"),
                                Format.count(all.users(), "user"),
                                Format.count(all.teams(), "team"))
                        + (report.installerFiles() ? " and the installer's files." : " and no files of an installer."));
        Table table = new Table("VOLUME", "RESULT", "SNAPSHOT", "AGE", "BYTES", "NOTE");
        for (Rehearsal.Volume one : all.volumes()) {
            table.row(
                    one.name(),
                    switch (one.outcome()) {
                        case RESTORED -> "restored";
                        case EXEMPT -> "excluded";
                        case FAILED -> "would be lost";
                    },
                    one.snapshot().map(it -> String.valueOf(it.number())).orElse("-"),
                    one.snapshot().map(it -> age(it.time())).orElse("-"),
                    one.snapshot().map(it -> Format.number(it.bytes())).orElse("-"),
                    one.note());
        }
        if (!all.volumes().isEmpty()) {
            table.print(terminal());
        }
        terminal()
                .line("A restore would lose what has changed in the cluster in the last "
                        + report.time().map(this::age).orElse("time") + ", and in each volume since its snapshot.");
        terminal().line(complete ? "The rehearsal has succeeded." : "The rehearsal has failed for some volumes.");
    }

    private String age(Instant time) {
        return Format.since(time.toString(), now());
    }
}
