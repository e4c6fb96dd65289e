package io.slipway.cli.service;

import io.slipway.cli.connection.Context;
import io.slipway.client.StatefulService;
import java.util.LinkedHashMap;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Starts a plan. */
@Command(
        name = "start",
        customSynopsis = "slipway service SERVICE plan start [OPTIONS] PLAN",
        description = "Starts a plan. It continues without this command, also when the leading master fails.",
        footer = {
            "%nExamples:",
            "  slipway service kafka plan start restart --wait",
            "  slipway service kafka plan start restart -p pod=kafka-1"
        })
final class PlanStart extends PartCall {
    @Parameters(paramLabel = "PLAN", description = "Name of the plan.")
    private String plan = "";

    @Option(
            names = {"-p", "--parameter"},
            paramLabel = "NAME=VALUE",
            description = "A value for the plan. Can be repeated.")
    private Map<String, String> parameters = new LinkedHashMap<>();

    @Mixin
    private PlanWait wait = new PlanWait();

    PlanStart(Context context) {
        super(context);
    }

    @Override
    String notFound() {
        return name() + " has no plan '" + plan + "'; 'slipway service " + name() + " plan list' shows its plans."
                + " Those of a later release of its package come with 'slipway package update'";
    }

    @Override
    void run(StatefulService service) {
        service.start(plan, parameters);
        print(plan, wait.finish(context(), service, name(), plan));
    }
}
