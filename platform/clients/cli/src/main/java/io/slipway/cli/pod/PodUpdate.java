package io.slipway.cli.pod;

import io.slipway.cli.app.Apps;
import io.slipway.cli.app.ChangeCommand;
import io.slipway.cli.app.Definition;
import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.Context;
import io.slipway.client.Pod;
import io.slipway.client.json.Json;
import io.slipway.runtime.text.EscapedText;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Replaces the definition of a pod. */
@Command(
        name = "update",
        description = {
            "Replaces the definition of a pod, and then its instances.",
            "Without 'scaling', the number of instances does not change."
        },
        footer = {"%nExamples:", "  slipway pod update /shop/cart cart.json --wait"})
final class PodUpdate extends ChangeCommand {
    @Parameters(index = "0", paramLabel = "POD", description = "Id of the pod.")
    private String id = "";

    @Parameters(index = "1", paramLabel = "FILE", description = "Definition as JSON or YAML. Use - for standard input.")
    private String file = "";

    @Option(names = "--force", description = "Cancel another deployment that is changing the pod.")
    private boolean force;

    PodUpdate(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        Definition written = Definition.read(context(), file);
        Pod pod = PodLookup.get(client(), id);
        String named = Apps.absolute(written.json().get("id").text(pod.id()));
        if (!named.equals(pod.id())) {
            throw CommandException.usage("the definition is that of " + EscapedText.line(named) + ", not of " + pod.id()
                    + "; nothing was changed.");
        }
        Json scaling = written.json().get("scaling").isObject()
                ? written.json().get("scaling")
                : pod.definition().get("scaling");
        report(
                written.sent(json ->
                        client().pods().replace(pod.id(), json.with("id", named).with("scaling", scaling), force)),
                List.of(pod.id()),
                "Updated pod " + pod.id());
    }
}
