package io.slipway.cli.alert;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.json.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Removes a receiver. */
@Command(
        name = "remove",
        aliases = "rm",
        description = "Removes a receiver, with the alerts that wait for it.",
        footer = {"%nExamples:", "  slipway alert remove ops"})
final class AlertRemove extends ApiCommand {
    @Parameters(paramLabel = "NAME", description = "Name of the receiver.")
    private String name = "";

    AlertRemove(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        client().alerts().remove(name);
        if (json()) {
            terminal().json(Json.object().with("name", name).with("removed", true));
        } else {
            terminal().line("Removed the receiver " + name + ".");
        }
    }
}
