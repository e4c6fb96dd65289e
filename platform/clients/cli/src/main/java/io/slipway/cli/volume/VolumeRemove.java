package io.slipway.cli.volume;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Consent;
import io.slipway.cli.connection.Context;
import io.slipway.client.Volumes.Volume;
import io.slipway.client.json.Json;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Deletes a volume. */
@Command(
        name = "remove",
        description = {
            "Deletes a volume that is not in use, with its data and what restores have kept of it.",
            "It also gives up a lost or missing volume, or a node's host path. Their users then start without the data."
        },
        footer = {
            "%nExamples:",
            "  slipway volume remove /shop/old-db",
            "  slipway volume remove /search --instance 3 --yes"
        })
final class VolumeRemove extends ApiCommand {
    @Mixin
    private final VolumeChoice choice = new VolumeChoice();

    @Mixin
    private final Consent consent = new Consent();

    VolumeRemove(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        Volume volume = choice.measured(client());
        if (volume.state().equals("in-use") && !volume.folder().isEmpty()) {
            throw new CommandException(volume.id() + " is in use; scale "
                    + (volume.users().isEmpty() ? volume.app() : String.join(", ", volume.users()))
                    + " down or remove it first.");
        }
        guard().deleting(List.of(volume));
        guard().onlyCopies(List.of(volume));
        consent.require(context(), () -> question(volume), "nothing was deleted");
        client().volumes().remove(volume);
        if (json()) {
            terminal().json(Json.object().with("volume", volume.id()).with("removed", true));
        } else {
            terminal().line("Removed " + volume.id() + ".");
        }
    }

    private static String question(Volume volume) {
        if (volume.kind().equals("host")) {
            return "Let " + volume.app() + " start without " + volume.path() + " of " + volume.host()
                    + "? The files stay.";
        }
        return volume.state().matches("lost|in-use")
                ? "Give up " + volume.title() + ", and start its users with an empty volume?"
                : "Delete " + volume.id() + " on " + volume.host() + " with all its data?";
    }
}
