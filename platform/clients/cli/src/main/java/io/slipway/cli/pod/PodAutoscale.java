package io.slipway.cli.pod;

import io.slipway.cli.app.AppAutoscale;
import io.slipway.cli.connection.Context;
import io.slipway.client.App;
import picocli.CommandLine.Command;

/** The command of apps, with the help and the hints for pods. */
@Command(
        name = "autoscale",
        description = {
            "Lets the number of instances follow the load, or shows what the autoscaler decides and why.",
            "--cpu and --mem refer to all containers of an instance together. No task is restarted."
        },
        footer = {
            "%nExamples:",
            "  slipway pod autoscale /shop/cart --min 2 --max 20 --cpu 70",
            "  slipway pod autoscale /shop/cart",
            "  slipway pod autoscale /shop/cart --off"
        })
final class PodAutoscale extends AppAutoscale {
    PodAutoscale(Context context) {
        super(context);
    }

    @Override
    protected App find(String given) {
        return super.find(PodLookup.get(client(), given).id());
    }
}
