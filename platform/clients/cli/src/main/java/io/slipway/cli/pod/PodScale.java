package io.slipway.cli.pod;

import io.slipway.cli.app.ChangeCommand;
import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.Context;
import io.slipway.client.Pod;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Changes the number of instances of a pod. */
@Command(
        name = "scale",
        description = {"Changes the number of instances of a pod.", "0 stops it."},
        footer = {"%nExamples:", "  slipway pod scale /shop/cart 3 --wait"})
final class PodScale extends ChangeCommand {
    @Parameters(index = "0", paramLabel = "POD", description = "Id of the pod.")
    private String id = "";

    @Parameters(index = "1", paramLabel = "INSTANCES", description = "Number of instances, 0 or more.")
    private int instances;

    @Option(names = "--force", description = "Cancel another deployment that is changing the pod.")
    private boolean force;

    PodScale(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        if (instances < 0) {
            throw CommandException.usage("INSTANCES " + instances + ": expected 0 or more");
        }
        Pod pod = PodLookup.get(client(), id);
        report(
                client().pods().scale(pod, instances, force),
                List.of(pod.id()),
                "Scaled pod " + pod.id() + " to " + instances);
    }
}
