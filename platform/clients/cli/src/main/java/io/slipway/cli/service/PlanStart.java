package io.slipway.cli.service;

import io.slipway.cli.connection.Consent;
import io.slipway.cli.connection.Context;
import io.slipway.client.StatefulService;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Starts a plan. */
@Command(
        name = "start",
        customSynopsis = "slipway service SERVICE plan start [OPTIONS] PLAN",
        description = {
            "Starts a plan. It continues without this command, also when the leading master fails.",
            "It asks before a plan that deletes or replaces data, such as replace."
        },
        footer = {
            "%nExamples:",
            "  slipway service kafka plan start restart --wait",
            "  slipway service kafka plan start restart -p pod=kafka-1"
        })
final class PlanStart extends PartCall {
    /** The plans of the catalogue's packages that delete or replace data. */
    private static final Set<String> DELETING = Set.of(
            "replace",
            "topic-delete",
            "user-delete",
            "clear-snapshots",
            "delete-backup",
            "delete-backups",
            "discard-copies");

    @Parameters(paramLabel = "PLAN", description = "Name of the plan.")
    private String plan = "";

    @Option(
            names = {"-p", "--parameter"},
            paramLabel = "NAME=VALUE",
            description = "A value for the plan. Can be repeated.")
    private Map<String, String> parameters = new LinkedHashMap<>();

    @Mixin
    private PlanWait wait = new PlanWait();

    @Mixin
    private Consent consent = new Consent();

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
        if (DELETING.contains(plan) || (plan.equals("restore") && !isCassandra())) {
            consent.require(
                    context(),
                    () -> "The plan " + plan + " deletes or replaces data of " + name() + ". Start it?",
                    "nothing was started");
        }
        service.start(plan, parameters);
        print(plan, wait.finish(context(), service, name(), plan));
    }

    /** Its restore only fills empty tables. */
    private boolean isCassandra() {
        return "cassandra".equals(client().apps().get(name()).labels().get("DCOS_PACKAGE_NAME"));
    }
}
