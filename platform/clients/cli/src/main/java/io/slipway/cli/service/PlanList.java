package io.slipway.cli.service;

import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Table;
import io.slipway.client.ServicePlan;
import io.slipway.client.StatefulService;
import io.slipway.client.json.Json;
import io.slipway.runtime.text.Format;
import java.util.List;
import picocli.CommandLine.Command;

/** Lists the plans. */
@Command(
        name = "list",
        aliases = "ls",
        customSynopsis = "slipway service SERVICE plan list [OPTIONS]",
        description = "Lists the plans of a service and the status of their last run.",
        footer = {"%nExamples:", "  slipway service kafka plan list"})
final class PlanList extends PartCall {
    PlanList(Context context) {
        super(context);
    }

    @Override
    void run(StatefulService service) {
        List<String> names = service.plans();
        if (json()) {
            terminal().json(Json.texts(names));
            return;
        }
        Table table = new Table("PLAN", "STATUS", "STARTED");
        for (String name : names) {
            ServicePlan plan = service.plan(name);
            boolean never = plan.startedAt().isEmpty() && !name.equals("deploy");
            table.row(
                    name,
                    never ? "not started" : plan.status().name(),
                    plan.startedAt()
                            .map(started -> Format.since(started.toString(), now()) + " ago")
                            .orElse(""));
        }
        table.print(terminal());
    }
}
