package io.slipway.cli.volume;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.Volumes;
import io.slipway.client.Volumes.Volume;
import io.slipway.deploy.watch.Apps;
import io.slipway.deploy.watch.TransferWatch;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Creates a named volume. */
@Command(
        name = "create",
        description = {
            "Creates a named volume, with the content of an archive or of a volume of Docker.",
            "Deployments create empty volumes by themselves, unless there is earlier data in their place."
        },
        footer = {
            "%nExamples:",
            "  slipway volume create /shop/uploads --from uploads.tar.gz",
            "  slipway volume create /shop/data --from-engine shop_data",
            "  slipway volume create /shop/cache --node 10.0.0.12"
        })
final class VolumeCreate extends ApiCommand {
    @Parameters(paramLabel = "NAME", description = "Its group and its name, such as /shop/uploads.")
    private String name = "";

    @Option(names = "--from", paramLabel = "FILE", description = "A tar.gz with its content.")
    private @Nullable Path file;

    @Option(
            names = "--from-engine",
            paramLabel = "VOLUME",
            description = "A local volume of a node's container engine, whose data it gets. For operators.")
    private @Nullable String engine;

    @Option(
            names = "--node",
            paramLabel = "NODE",
            description = "Id or host of its node. Default: one with other"
                    + " volumes of the group, or with the most free memory.")
    private @Nullable String node;

    VolumeCreate(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        if (file != null && engine != null) {
            throw CommandException.usage("expected either --from or --from-engine.");
        }
        String full = Apps.absolute(name);
        try (InputStream in = file == null ? InputStream.nullInputStream() : Files.newInputStream(file);
                TransferWatch watch = new TransferWatch(
                        context(),
                        client().volumes()
                                .create(full, Optional.ofNullable(node), Optional.ofNullable(engine), file != null))) {
            if (file != null) {
                watch.upload(in);
            }
            watch.finish();
        } catch (IOException e) {
            throw new CommandException("cannot read " + file + ": " + e + ".");
        }
        Volume volume = client().volumes().list(Volumes.groupOf(full), false).volumes().stream()
                .filter(one -> one.names().contains(full))
                .findFirst()
                .orElseThrow(() -> new CommandException(full + " was created, but removed meanwhile."));
        if (json()) {
            terminal().json(volume.json());
        } else {
            terminal().line("Created " + full + " on " + volume.host() + ".");
        }
    }
}
