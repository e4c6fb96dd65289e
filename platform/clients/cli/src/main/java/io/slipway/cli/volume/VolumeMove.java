package io.slipway.cli.volume;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Consent;
import io.slipway.cli.connection.Context;
import io.slipway.client.Volumes;
import io.slipway.client.Volumes.Volume;
import io.slipway.client.json.Json;
import io.slipway.deploy.watch.TransferWatch;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Moves an instance with its data. */
@Command(
        name = "move",
        description = {
            "Moves an instance with all its volumes to another node.",
            "It is stopped while they are copied. If that fails, it starts again where it was.",
            "All who share one of these volumes move with it, with their own volumes."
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
                    () -> !volume.names().isEmpty()
                            ? "Stop " + String.join(", ", volume.users())
                                    + " and all who share volumes with them, and move them?"
                            : "Stop the instance of " + volume.app() + " on " + volume.host() + ", and move it?",
                    "nothing was moved");
        }
        Set<String> before = client().volumes().list(Volumes.groupOf(volume.app()), false).volumes().stream()
                .map(Volume::id)
                .collect(Collectors.toSet());
        try (TransferWatch watch =
                new TransferWatch(context(), client().volumes().move(volume, Optional.ofNullable(to)))) {
            watch.finish();
        }
        List<Volume> fresh = client().volumes().list(Volumes.groupOf(volume.app()), false).volumes().stream()
                .filter(one -> one.isRecorded() && !before.contains(one.id()))
                .toList();
        Set<String> suffixes = fresh.stream()
                .filter(one -> one.app().equals(volume.app()) && one.instance().equals(volume.instance()))
                .map(VolumeMove::suffix)
                .collect(Collectors.toSet());
        List<Volume> moved =
                fresh.stream().filter(one -> suffixes.contains(suffix(one))).toList();
        if (json()) {
            terminal().json(Json.array(moved.stream().map(Volume::json).toList()));
        } else {
            moved.forEach(one -> terminal()
                    .line("Moved " + (one.instance().isPresent() ? one.path() + " of " + one.app() : one.title())
                            + " to " + one.host() + "; its id is now " + one.id() + "."));
        }
    }

    /** The volumes of one move get the same. */
    private static String suffix(Volume volume) {
        return volume.id().substring(volume.id().lastIndexOf('-') + 1);
    }
}
