package io.slipway.cli.deployment;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Table;
import io.slipway.client.Deployment;
import io.slipway.client.json.Json;
import io.slipway.runtime.text.Format;
import java.util.List;
import picocli.CommandLine.Command;

/** Lists the running deployments. */
@Command(
        name = "list",
        aliases = "ls",
        description = "Lists the running deployments.",
        footer = {"%nExamples:", "  slipway deployment list"})
final class DeploymentList extends ApiCommand {
    DeploymentList(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        List<Deployment> deployments = client().deployments().list();
        if (json()) {
            terminal()
                    .json(Json.array(deployments.stream().map(Deployment::json).toList()));
            return;
        }
        if (deployments.isEmpty()) {
            terminal().line("No deployments are running.");
            return;
        }
        Table table = new Table("DEPLOYMENT", "STEP", "AGE", "APPS", "ACTIONS");
        for (Deployment deployment : deployments) {
            table.row(
                    deployment.id(),
                    deployment.currentStep() + "/" + deployment.totalSteps(),
                    Format.since(deployment.version(), now()),
                    String.join(",", deployment.affectedApps()),
                    Deployments.actions(deployment.currentActions()));
        }
        table.print(terminal());
    }
}
