package io.slipway.cli.volume;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Consent;
import io.slipway.cli.connection.Context;
import io.slipway.client.Volumes.Volume;
import io.slipway.client.json.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Deletes a volume. */
@Command(
        name = "remove",
        description = "Deletes a volume that is not in use, with its data and what restores have kept of it.",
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
        Volume volume = choice.one(client());
        if (volume.state().equals("in-use")) {
            throw new CommandException(volume.id() + " is in use; scale " + volume.app() + " down or remove it first.");
        }
        consent.require(
                context(),
                () -> "Delete " + volume.id() + " on " + volume.host() + " with all its data?",
                "nothing was deleted");
        client().volumes().remove(volume);
        if (json()) {
            terminal().json(Json.object().with("volume", volume.id()).with("removed", true));
        } else {
            terminal().line("Removed " + volume.id() + ".");
        }
    }
}
