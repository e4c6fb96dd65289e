package io.slipway.cli.volume;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Consent;
import io.slipway.cli.connection.Context;
import io.slipway.client.Volumes.Volume;
import io.slipway.client.json.Json;
import io.slipway.deploy.watch.TransferWatch;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Replaces the content of a volume. */
@Command(
        name = "import",
        description = {
            "Replaces the content of a volume by that of a tar.gz.",
            "Its instance restarts once the archive is unpacked. The content before is kept as an orphan.",
            "A volume that was lost with its node comes back on another one."
        },
        footer = {
            "%nExamples:",
            "  slipway volume import /shop/db db.tar.gz",
            "  slipway volume import /shop/db --from ORPHAN    takes an import or a restore back"
        })
final class VolumeImport extends ApiCommand {

    @Mixin
    private final VolumeChoice choice = new VolumeChoice();

    @Parameters(index = "1", arity = "0..1", paramLabel = "FILE", description = "The archive.")
    private @Nullable Path file;

    @Option(
            names = "--from",
            paramLabel = "ID",
            description = "In place of a file: a volume of the same app that no task uses.")
    private @Nullable String from;

    @Mixin
    private final Consent consent = new Consent();

    VolumeImport(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        if ((file == null) == (from == null)) {
            throw CommandException.usage(
                    "expected either an archive or --from, as in 'slipway volume import /db db.tar.gz'.");
        }
        Volume volume = choice.one(client());
        Map<String, Volume> before = ofApp(volume);
        if (from != null && !before.containsKey(from)) {
            throw new CommandException(
                    volume.app() + " has no volume '" + from + "'; 'slipway volume list' lists them.");
        }
        try (InputStream in = file == null ? InputStream.nullInputStream() : Files.newInputStream(file)) {
            consent.require(
                    context(),
                    () -> "Replace the content of " + volume.id() + ", and restart its instance?",
                    "nothing was restored");
            try (TransferWatch watch = new TransferWatch(
                    context(),
                    client().volumes().restore(volume, Optional.ofNullable(from).map(before::get)))) {
                if (file != null) {
                    watch.upload(in);
                }
                watch.finish();
            }
        } catch (IOException e) {
            throw new CommandException("cannot read " + file + ": " + e + ".");
        }
        report(
                volume,
                ofApp(volume).values().stream()
                        .filter(one -> !one.isRecorded())
                        .map(Volume::id)
                        .filter(id -> !before.containsKey(id) || id.equals(volume.id()))
                        .findFirst());
    }

    private Map<String, Volume> ofApp(Volume volume) {
        return client().volumes().list(volume.app(), false).volumes().stream()
                .collect(Collectors.toMap(Volume::id, one -> one, (one, other) -> one));
    }

    private void report(Volume volume, Optional<String> kept) {
        if (json()) {
            terminal()
                    .json(Json.object()
                            .with("volume", volume.id())
                            .with("previous", kept.map(Json::of).orElse(Json.NULL)));
            return;
        }
        terminal()
                .line("Restored " + volume.id() + "."
                        + (volume.task().isEmpty() ? "" : " Its instance is starting again."));
        kept.ifPresent(
                id -> terminal().line("The content before is kept until you run: slipway volume remove '" + id + "'"));
    }
}
