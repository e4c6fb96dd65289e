package io.slipway.cli.deployment;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.Change;
import io.slipway.client.json.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Cancels a deployment. */
@Command(
        name = "cancel",
        description = "Cancels a deployment and rolls back its changes, or keeps them with --keep.",
        footer = {"%nExamples:", "  slipway deployment cancel 97c1", "  slipway deployment cancel 97c1 --keep"})
final class DeploymentCancel extends ApiCommand {
    @Parameters(paramLabel = "DEPLOYMENT", description = "Id of the deployment. The beginning is enough.")
    private String id = "";

    @Option(names = "--keep", description = "Keep the changes made so far instead of rolling them back.")
    private boolean keep;

    DeploymentCancel(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        String whole = Deployments.get(client(), id).id();
        Change change = client().deployments().cancel(whole, keep);
        if (json()) {
            terminal().json(Json.object().with("cancelled", whole).with("deploymentId", change.deploymentId()));
        } else {
            terminal()
                    .line("Cancelled deployment " + whole
                            + (change.deploymentId().isEmpty()
                                    ? "."
                                    : "; deployment " + change.deploymentId() + " rolls its changes back."));
        }
    }
}
