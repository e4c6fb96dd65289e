package io.slipway.cli.service;

import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.State;
import io.slipway.cli.terminal.Table;
import io.slipway.client.Kafka;
import io.slipway.client.StatefulService;
import io.slipway.runtime.text.Format;
import java.util.Map;
import picocli.CommandLine.Command;

/** Shows the metadata quorum of a Kafka service. */
@Command(
        name = "controllers",
        customSynopsis = "slipway service SERVICE controllers [OPTIONS]",
        description = {
            "Shows which nodes of a Kafka service vote on its metadata.",
            "An observer copies the metadata and does not vote: it is a broker only, or it is about to join."
        },
        footer = {"%nExamples:", "  slipway service kafka controllers", "  slipway service kafka controllers --json"})
final class ServiceControllers extends NodeCall {
    private static final long MAX_LAG_MS = 2000;

    ServiceControllers(Context context) {
        super(context);
    }

    @Override
    String notFound() {
        return notKafka("controllers to show");
    }

    @Override
    void run(StatefulService service) {
        Kafka.Quorum quorum = service.report("controllers", Map.of(), Kafka.Quorum.class);
        if (json()) {
            terminal().json(quorum.json());
            return;
        }
        Table table = new Table("NODE", "ROLE", "ADDRESS", "RECORDS BEHIND", "UP TO DATE");
        for (Kafka.Controller member : quorum.controllers()) {
            boolean current = member.lagMs() < MAX_LAG_MS;
            table.row(
                    Format.number(member.id()),
                    member.role(),
                    member.address(),
                    Format.number(member.recordsBehind()),
                    State.of(current, current ? "yes" : "no"));
        }
        table.print(terminal());
        if (quorum.quorum().equals("static")) {
            terminal()
                    .line("The quorum is static: its members cannot change. 'slipway service " + name()
                            + " plan start migrate-quorum' makes it dynamic.");
        }
    }
}
