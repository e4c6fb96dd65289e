package io.slipway.cli.service;

import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Table;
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
        Json health = service.health();
        Json offers = service.offers();
        if (json()) {
            terminal().json(Json.object().with("health", health).with("offers", offers));
            return;
        }
        List<String> reasons = health.get("reasons").texts();
        terminal().line(name() + ": " + (reasons.isEmpty() ? "all nodes run, and no plan waits." : "needs attention."));
        reasons.forEach(reason -> terminal().line("  " + reason));
        List<Json> blockers = offers.get("blockedBy").items();
        if (!blockers.isEmpty()) {
            terminal().line("");
            Table table = new Table("AGENT", "LACKS", "WANTED", "HAS");
            blockers.forEach(blocker -> table.row(
                    blocker.get("agent").text(""),
                    blocker.get("what").text(""),
                    blocker.get("want").text(""),
                    blocker.get("have").text("")));
            table.print(terminal());
        }
    }
}
