package io.slipway.cli.volume;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.json.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Prints the variables with which restic opens the backups of a volume. */
@Command(
        name = "password",
        description = {"Prints the variables with which restic opens the backups of a volume.", "It needs an admin."},
        footer = {"%nExamples:", "  slipway backup volume password /shop/db"})
final class VolumePassword extends ApiCommand {
    @Mixin
    private final DataChoice choice = new DataChoice();

    VolumePassword(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        Json access = client().backups().password(choice.one(client()));
        if (json()) {
            terminal().json(access);
        } else {
            terminal().line("export RESTIC_REPOSITORY=" + quoted(access.get("repository")));
            terminal().line("export RESTIC_PASSWORD=" + quoted(access.get("password")));
        }
    }

    private static String quoted(Json text) {
        return "'" + text.text("").replace("'", "'\\''") + "'";
    }
}
