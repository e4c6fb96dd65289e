package io.slipway.cli.volume;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.Backups;
import io.slipway.runtime.text.ShellQuote;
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
        Backups.ResticAccess access = client().backups().password(choice.one(client()));
        if (json()) {
            terminal().json(access.json());
        } else {
            terminal().line("export RESTIC_REPOSITORY=" + ShellQuote.always(access.repository()));
            terminal().line("export RESTIC_PASSWORD=" + ShellQuote.always(access.password()));
        }
    }
}
