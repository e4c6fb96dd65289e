package io.slipway.cli.pod;

import io.slipway.cli.connection.Context;
import io.slipway.cli.deploy.AppRollback;
import io.slipway.client.App;
import picocli.CommandLine.Command;

/** The command of apps, with the help and the hints for pods. */
@Command(
        name = "rollback",
        description = {
            "Deploys an earlier version of a pod again and waits until it is live.",
            "The number of instances does not change. Exit codes are as for 'slipway deploy'."
        },
        footer = {
            "%nExamples:",
            "  slipway pod rollback /shop/cart",
            "  slipway pod rollback /shop/cart --to 2026-01-31T12:00:00.000Z"
        })
final class PodRollback extends AppRollback {
    PodRollback(Context context) {
        super(context);
    }

    @Override
    protected App find(String given) {
        return super.find(PodLookup.get(client(), given).id());
    }
}
