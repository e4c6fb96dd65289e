package io.slipway.cli.service;

import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Table;
import io.slipway.client.ServicePlan;
import io.slipway.client.ServiceReports;
import io.slipway.client.StatefulService;
import io.slipway.client.json.Json;
import java.util.List;
import picocli.CommandLine.Command;

/** Shows what a service waits for. */
@Command(
        name = "debug",
        customSynopsis = "slipway service SERVICE debug [OPTIONS]",
        description = "Shows what is wrong with a service, what its plans wait for, and which agents cannot run its"
                + " missing nodes.",
        footer = {"%nExamples:", "  slipway service kafka debug"})
final class ServiceDebug extends NodeCall {
    ServiceDebug(Context context) {
        super(context);
    }

    @Override
    void run(StatefulService service) {
        ServiceReports.Health health = service.health();
        ServiceReports.Offers offers = service.offers();
        if (json()) {
            terminal().json(Json.object().with("health", health.json()).with("offers", offers.json()));
            return;
        }
        List<String> reasons = health.reasons();
        terminal().line(name() + ": " + (reasons.isEmpty() ? "all nodes run, and no plan waits." : "needs attention."));
        reasons.forEach(reason -> terminal().line("  " + reason));
        List<ServicePlan.Blocker> blockers = offers.blockedBy();
        if (!blockers.isEmpty()) {
            terminal().line("");
            Table table = new Table("AGENT", "LACKS", "WANTED", "HAS");
            blockers.forEach(blocker -> table.row(
                    blocker.agent().orElse(""),
                    blocker.what(),
                    blocker.want().orElse(""),
                    blocker.have().orElse("")));
            table.print(terminal());
        }
    }
}
