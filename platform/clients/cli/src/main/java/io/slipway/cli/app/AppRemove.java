package io.slipway.cli.app;

import io.slipway.cli.connection.Context;
import io.slipway.client.ClientException;
import io.slipway.client.Pod;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Deletes an app. */
@Command(
        name = "remove",
        aliases = "rm",
        description = {"Stops and deletes an app or a pod.", "Its persistent data is kept unless --wipe is given."},
        footer = {"%nExamples:", "  slipway app remove /shop/cart --wait", "  slipway app remove /shop/cart --wipe"})
final class AppRemove extends ChangeCommand {
    @Parameters(paramLabel = "APP", description = "Id of the app or pod.")
    private String id = "";

    @Option(names = "--wipe", description = "Delete its persistent data, too. This cannot be undone.")
    private boolean wipe;

    @Option(names = "--force", description = "Cancel another deployment that is changing the app.")
    private boolean force;

    AppRemove(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        Optional<String> app = client().apps().find(id).map(known -> known.id());
        Optional<Pod> pod = app.isPresent() ? Optional.empty() : client().pods().find(id);
        if (pod.isPresent()) {
            String found = pod.get().id();
            report(
                    client().pods().remove(found, force, wipe),
                    List.of(found),
                    "Deleted pod " + found + (wipe ? " and its data" : ""));
            return;
        }
        try {
            removeApp(app.orElse(Apps.absolute(id))); // after a restore, tasks can run without a definition
        } catch (ClientException e) {
            throw e.status() == 404 ? Apps.unknown(client(), id) : e;
        }
    }

    private void removeApp(String app) {
        report(
                client().apps().remove(app, force, wipe),
                List.of(app),
                "Deleted app " + app + (wipe ? " and its data" : ""));
    }
}
