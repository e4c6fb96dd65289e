package io.slipway.cli.volume;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Consent;
import io.slipway.cli.connection.Context;
import io.slipway.client.Volumes.Volume;
import io.slipway.client.json.Json;
import io.slipway.deploy.watch.TransferWatch;
import io.slipway.runtime.files.WholeFile;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Downloads a volume. */
@Command(
        name = "export",
        description = {
            "Writes a volume to a tar.gz, with owners, modes and links.",
            "Its instance is stopped meanwhile, so that the files fit together."
        },
        footer = {
            "%nExamples:",
            "  slipway volume export /shop/db db.tar.gz",
            "  slipway volume export /shop/uploads uploads.tar.gz --live"
        })
final class VolumeExport extends ApiCommand {
    @Mixin
    private final VolumeChoice choice = new VolumeChoice();

    @Parameters(index = "1", paramLabel = "FILE", description = "The archive to write.")
    private Path file = Path.of("");

    @Option(names = "--live", description = "Keep the instance running. Such a copy of a database may be unusable.")
    private boolean live;

    @Option(names = "--force", description = "Replace FILE if it exists.")
    private boolean force;

    @Mixin
    private final Consent consent = new Consent();

    VolumeExport(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        if (file.toString().equals("-") || (Files.exists(file) && !Files.isRegularFile(file))) {
            throw CommandException.usage("'" + file + "' is not a file; expected a name such as db.tar.gz.");
        }
        if (Files.exists(file) && !force) {
            throw CommandException.usage(file + " exists; choose another name, or replace it with --force.");
        }
        Volume volume = choice.one(client());
        if (!live && !volume.task().isEmpty()) {
            consent.require(
                    context(),
                    () -> "Stop "
                            + (volume.names().isEmpty() && volume.instance().isPresent()
                                    ? "an instance of " + volume.app()
                                    : String.join(", ", volume.users()))
                            + " while its volume is copied?",
                    "an export stops the instance unless it is --live. Nothing was done");
        }
        try {
            long bytes = WholeFile.replace(file.toAbsolutePath(), WholeFile.PRIVATE, out -> download(volume, out));
            if (json()) {
                terminal()
                        .json(Json.object()
                                .with("volume", volume.id())
                                .with("file", file.toString())
                                .with("bytes", bytes));
            } else {
                terminal().line("Wrote " + volume.id() + " to " + file + " (" + VolumeList.bytes(bytes) + ").");
            }
        } catch (IOException e) {
            throw new CommandException("cannot write " + file + ": " + e + ".");
        }
    }

    private void download(Volume volume, OutputStream out) throws IOException {
        try (TransferWatch watch =
                new TransferWatch(context(), client().volumes().backup(volume, live))) {
            watch.archive().await((error, bytes) -> out.write(bytes));
            watch.finish();
        }
    }
}
