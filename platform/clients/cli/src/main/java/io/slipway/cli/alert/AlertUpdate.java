package io.slipway.cli.alert;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.Alerts;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Changes a receiver. */
@Command(
        name = "update",
        description = {
            "Changes a receiver. The alerts that wait for it are kept.",
            "--team, --fallback and --all replace the earlier choice of problems."
        },
        footer = {
            "%nExamples:",
            "  slipway alert update ops --to-file new-hook.txt",
            "  slipway alert update shop --team shop,bank --every 4h"
        })
final class AlertUpdate extends ApiCommand {
    @Parameters(paramLabel = "NAME", description = "Name of the receiver.")
    private String name = "";

    @Mixin
    private ReceiverOptions options = new ReceiverOptions();

    AlertUpdate(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        Alerts.ReceiverChange fields = options.fields(context(), Optional.empty(), Optional::empty);
        if (fields.json().fields().isEmpty()) {
            throw CommandException.usage("nothing to change; give an option such as --to-file or --team");
        }
        Alerts.Receiver changed = client().alerts().update(name, fields);
        if (json()) {
            terminal().json(changed.json());
        } else {
            terminal().line("Changed the receiver " + name + ", which gets " + changed.gets() + ".");
        }
    }
}
