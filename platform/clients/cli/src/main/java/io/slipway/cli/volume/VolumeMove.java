package io.slipway.cli.volume;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Consent;
import io.slipway.cli.connection.Context;
import io.slipway.client.Volumes.Volume;
import io.slipway.client.json.Json;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Moves an instance with its data. */
@Command(
        name = "move",
        description = {
            "Moves an instance with all its volumes to another node.",
            "It is stopped while they are copied. If that fails, it starts again where it was."
        },
        footer = {
            "%nExamples:",
            "  slipway volume move /shop/db --to 10.0.0.12",
            "  slipway volume move /search --instance 1"
        })
final class VolumeMove extends ApiCommand {
    @Mixin
    private final VolumeChoice choice = new VolumeChoice();

    @Option(
            names = "--to",
            paramLabel = "NODE",
            description = "Id or host of the new node. Default: any other on which the instance fits.")
    private @Nullable String to;

    @Mixin
    private final Consent consent = new Consent();

    VolumeMove(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        Volume volume = choice.ofInstance(client());
        if (!volume.task().isEmpty()) {
            consent.require(
                    context(),
                    () -> "Stop the instance of " + volume.app() + " on " + volume.host() + ", and move it?",
                    "nothing was moved");
        }
        try (TransferWatch watch =
                new TransferWatch(context(), client().volumes().move(volume, Optional.ofNullable(to)))) {
            watch.finish();
        }
        List<Volume> moved = client().volumes().list(volume.app(), false).volumes().stream()
                .filter(one -> one.app().equals(volume.app()) && one.instance().equals(volume.instance()))
                .toList();
        if (json()) {
            terminal().json(Json.array(moved.stream().map(Volume::json).toList()));
        } else {
            moved.forEach(one -> terminal()
                    .line("Moved " + one.path() + " of " + one.app() + " to " + one.host() + "; its id is now "
                            + one.id() + "."));
        }
    }
}
