package io.slipway.cli.alert;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.json.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Ends a silence. */
@Command(
        name = "unsilence",
        description = "Ends a silence. The problems that it has held back are sent.",
        footer = {"%nExamples:", "  slipway alert unsilence 3f6c09a1"})
final class AlertUnsilence extends ApiCommand {
    @Parameters(paramLabel = "SILENCE", description = "Id of the silence, from 'slipway alert list'.")
    private String id = "";

    AlertUnsilence(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        client().alerts().unsilence(id);
        if (json()) {
            terminal().json(Json.object().with("id", id).with("removed", true));
        } else {
            terminal().line("Ended the silence " + id + ".");
        }
    }
}
