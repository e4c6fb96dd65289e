package io.slipway.cli.service;

import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Table;
import io.slipway.client.StatefulService;
import io.slipway.client.json.Json;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Shows the offsets of a topic. */
@Command(
        name = "offsets",
        customSynopsis = "slipway service SERVICE topic offsets [OPTIONS] TOPIC",
        description = "Shows the offsets of the oldest and of the next record in each partition.",
        footer = {"%nExamples:", "  slipway service kafka topic offsets orders"})
final class TopicOffsets extends PartCall {
    @Parameters(paramLabel = "TOPIC", description = "Name of the topic.")
    private String topic = "";

    TopicOffsets(Context context) {
        super(context);
    }

    @Override
    String notFound() {
        return notKafka("report of offsets");
    }

    @Override
    void run(StatefulService service) {
        Json partitions =
                service.report("topic-offsets", Map.of("topic", topic)).get("partitions");
        if (json()) {
            terminal().json(partitions);
            return;
        }
        Table table = new Table("PARTITION", "START", "END");
        for (Json one : partitions.items()) {
            table.row(
                    one.get("partition").toString(),
                    one.get("start").toString(),
                    one.get("end").toString());
        }
        table.print(terminal());
    }
}
