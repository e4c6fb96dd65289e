package io.slipway.cli.volume;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Consent;
import io.slipway.cli.connection.Context;
import io.slipway.client.Volumes.Volume;
import io.slipway.client.json.Json;
import io.slipway.deploy.watch.TransferWatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Lets the users of a restored dump start without loading it. */
@Command(
        name = "accept",
        description = {
            "Starts the users of a volume that was restored from a backup with 'only', with the files as they are.",
            "Nothing is loaded, and the volume is backed up again. For a dump, declare backup.restore instead."
        },
        footer = {"%nExamples:", "  slipway volume accept /shop/uploads"})
final class VolumeAccept extends ApiCommand {
    @Mixin
    private final VolumeChoice choice = new VolumeChoice();

    @Mixin
    private final Consent consent = new Consent();

    VolumeAccept(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        Volume volume = choice.one(client());
        String name = volume.names().stream().findFirst().orElse(volume.app());
        consent.require(
                context(),
                () -> "Start the users of " + name + " without loading a dump? Later backups save what they write.",
                "nothing was changed");
        try (TransferWatch watch =
                new TransferWatch(context(), client().volumes().accept(volume))) {
            watch.finish();
        }
        if (json()) {
            terminal().json(Json.object().with("volume", volume.id()));
        } else {
            terminal().line("The users of " + name + " start with its files as they are.");
        }
    }
}
