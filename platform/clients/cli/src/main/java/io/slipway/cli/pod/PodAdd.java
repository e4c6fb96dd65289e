package io.slipway.cli.pod;

import io.slipway.cli.app.Apps;
import io.slipway.cli.app.ChangeCommand;
import io.slipway.cli.app.Definition;
import io.slipway.cli.connection.Context;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Creates a pod. */
@Command(
        name = "add",
        description = {"Creates a pod."},
        footer = {"%nExamples:", "  slipway pod add cart.json --wait"})
final class PodAdd extends ChangeCommand {
    @Parameters(index = "0", paramLabel = "FILE", description = "Definition as JSON or YAML. Use - for standard input.")
    private String file = "";

    PodAdd(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        Definition written = Definition.read(context(), file);
        String id = Apps.absolute(written.json().get("id").text(""));
        report(written.sent(client().pods()::create), List.of(id), "Created pod " + id);
    }
}
