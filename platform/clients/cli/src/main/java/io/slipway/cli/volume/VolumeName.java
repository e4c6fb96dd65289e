package io.slipway.cli.volume;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.Volumes;
import io.slipway.client.Volumes.Volume;
import io.slipway.client.json.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Names a volume. */
@Command(
        name = "name",
        description = {
            "Gives a volume a name in its group, by which apps, pods and jobs can mount it.",
            "Nothing is copied or restarted, and its present users keep it."
        },
        footer = {
            "%nExamples:",
            "  slipway volume name /shop/files uploads",
            "  slipway volume name /shop/db data    names the persistent volume of the app /shop/db"
        })
final class VolumeName extends ApiCommand {
    @Mixin
    private final VolumeChoice choice = new VolumeChoice();

    @Parameters(index = "1", paramLabel = "NAME", description = "The new name, with or without its group.")
    private String name = "";

    VolumeName(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        Volume volume = choice.one(client());
        if (!volume.isRecorded()) {
            throw new CommandException("the masters have no record of " + volume.id()
                    + "; save it with 'slipway volume export', and use 'slipway volume create --from'.");
        }
        String group = volume.instance().isPresent() ? Volumes.groupOf(volume.app()) : volume.app();
        String full = name.startsWith("/") ? name : group.replaceFirst("/$", "") + "/" + name;
        client().volumes().rename(volume, full);
        if (json()) {
            terminal().json(Json.object().with("volume", volume.id()).with("name", full));
        } else {
            terminal().line("The volume " + volume.title() + " is now called " + full + ".");
        }
    }
}
