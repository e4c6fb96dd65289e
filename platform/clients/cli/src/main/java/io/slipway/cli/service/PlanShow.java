package io.slipway.cli.service;

import io.slipway.cli.connection.Context;
import io.slipway.client.StatefulService;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Shows a plan. */
@Command(
        name = "show",
        aliases = "status",
        customSynopsis = "slipway service SERVICE plan show [OPTIONS] PLAN",
        description = "Shows a plan: its steps, how long they have been running, and what they wait for.",
        footer = {
            "%nExamples:",
            "  slipway service kafka plan show restart",
            "  slipway service kafka plan show restart --wait"
        })
final class PlanShow extends PartCall {
    @Parameters(paramLabel = "PLAN", description = "Name of the plan.")
    private String plan = "";

    @Mixin
    private PlanWait wait = new PlanWait();

    PlanShow(Context context) {
        super(context);
    }

    @Override
    String notFound() {
        return name() + " has no plan '" + plan + "'; 'slipway service " + name() + " plan list' shows its plans";
    }

    @Override
    void run(StatefulService service) {
        print(plan, wait.finish(context(), service, name(), plan));
    }
}
