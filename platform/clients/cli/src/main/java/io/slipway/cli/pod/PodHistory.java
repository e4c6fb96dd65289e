package io.slipway.cli.pod;

import io.slipway.cli.connection.Context;
import io.slipway.cli.deploy.AppHistory;
import io.slipway.client.App;
import picocli.CommandLine.Command;

/** The command of apps, with the help and the hints for pods. */
@Command(
        name = "history",
        description = {"Lists the versions of a pod, newest first, with their changes and running instances."},
        footer = {"%nExamples:", "  slipway pod history /shop/cart"})
final class PodHistory extends AppHistory {
    PodHistory(Context context) {
        super(context);
    }

    @Override
    protected App find(String given) {
        return super.find(PodLookup.get(client(), given).id());
    }
}
