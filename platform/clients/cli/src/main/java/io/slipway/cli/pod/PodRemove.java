package io.slipway.cli.pod;

import io.slipway.cli.app.ChangeCommand;
import io.slipway.cli.connection.Context;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Deletes a pod. */
@Command(
        name = "remove",
        aliases = "rm",
        description = {"Stops and deletes a pod.", "Its persistent data is kept unless --wipe is given."},
        footer = {"%nExamples:", "  slipway pod remove /shop/cart --wait"})
final class PodRemove extends ChangeCommand {
    @Parameters(index = "0", paramLabel = "POD", description = "Id of the pod.")
    private String id = "";

    @Option(names = "--force", description = "Cancel another deployment that is changing the pod.")
    private boolean force;

    @Option(names = "--wipe", description = "Delete its persistent data, too. This cannot be undone.")
    private boolean wipe;

    PodRemove(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        String pod = PodLookup.get(client(), id).id();
        report(
                client().pods().remove(pod, force, wipe),
                List.of(pod),
                "Deleted pod " + pod + (wipe ? " and its data" : ""));
    }
}
