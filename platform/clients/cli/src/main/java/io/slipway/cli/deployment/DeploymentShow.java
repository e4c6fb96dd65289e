package io.slipway.cli.deployment;

import io.slipway.cli.app.AppReport;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.Deployment;
import io.slipway.runtime.text.Format;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Shows a deployment: its steps and what it is waiting for. */
@Command(
        name = "show",
        description = "Shows a deployment: its steps and what it is waiting for.",
        footer = {"%nExamples:", "  slipway deployment show 97c1", "  slipway deployment show 97c1 --json"})
final class DeploymentShow extends ApiCommand {
    @Parameters(paramLabel = "DEPLOYMENT", description = "Id of the deployment. The beginning is enough.")
    private String id = "";

    DeploymentShow(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        Deployment deployment = Deployments.get(client(), id);
        if (json()) {
            terminal().json(deployment.json());
            return;
        }
        terminal().line("Deployment " + deployment.id() + ", running for " + Format.since(deployment.version(), now()));
        List<List<Deployment.Action>> steps = deployment.steps();
        for (int i = 0; i < steps.size(); i++) {
            int number = i + 1;
            String mark = number < deployment.currentStep() ? "done" : number == deployment.currentStep() ? "now" : "";
            terminal().line(String.format("  %d. %-5s %s", number, mark, Deployments.actions(steps.get(i))));
        }
        deployment.reasons().forEach(reason -> terminal().line(reason));
        AppReport report = new AppReport(client(), now(), terminal().tableWidth());
        for (Deployment.Action action : deployment.currentActions()) {
            client().apps()
                    .find(action.app())
                    .ifPresent(app -> report.withoutDeployments(app).forEach(terminal()::line));
        }
    }
}
