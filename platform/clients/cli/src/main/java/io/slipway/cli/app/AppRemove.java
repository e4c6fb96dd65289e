package io.slipway.cli.app;

import io.slipway.cli.connection.Consent;
import io.slipway.cli.connection.Context;
import io.slipway.client.Change;
import io.slipway.client.ClientException;
import io.slipway.deploy.watch.Apps;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Deletes an app. */
@Command(
        name = "remove",
        aliases = "rm",
        description = {
            "Stops and deletes the ${PARENT-COMMAND-NAME}.",
            "Its persistent data is kept unless --wipe is given."
        },
        footer = {
            "%nExamples:",
            "  slipway ${PARENT-COMMAND-NAME} remove /shop/cart --wait",
            "  slipway ${PARENT-COMMAND-NAME} remove /shop/cart --wipe"
        })
public final class AppRemove extends ChangeCommand {
    @Parameters(paramLabel = "ID", description = "Id of the ${PARENT-COMMAND-NAME}.")
    private String id = "";

    @Option(names = "--wipe", description = "Delete its persistent data, too. This cannot be undone.")
    private boolean wipe;

    @Option(names = "--force", description = "Cancel another deployment that is changing it.")
    private boolean force;

    @Mixin
    private Consent consent = new Consent();

    AppRemove(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        Optional<Deployed> found =
                noun().equals("pod") ? Optional.of(Deployed.get(client(), noun(), id)) : Deployed.find(client(), id);
        String known = found.map(Deployed::id).orElse(Apps.absolute(id));
        guard().removing(known, wipe);
        if (wipe) {
            guard().wiping(known, List.of(known));
            consent.require(context(), () -> "Delete " + known + " with its data?", "nothing was deleted");
        }
        reportRemoval(
                found.map(one -> one.remove(force, wipe)).orElseGet(() -> removeUndefined(known)),
                List.of(known),
                "Deleted " + found.map(Deployed::noun).orElse("app") + " " + known + (wipe ? " and its data" : ""));
    }

    /** After a restore, tasks can run without a definition. */
    private Change removeUndefined(String app) {
        try {
            return client().apps().remove(app, force, wipe);
        } catch (ClientException e) {
            throw e.status() == 404 ? Apps.unknown(client(), id) : e;
        }
    }
}
