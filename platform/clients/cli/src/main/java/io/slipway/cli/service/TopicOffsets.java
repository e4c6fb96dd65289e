package io.slipway.cli.service;

import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Table;
import io.slipway.client.Kafka;
import io.slipway.client.StatefulService;
import io.slipway.client.json.Json;
import java.util.List;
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
        List<Kafka.Range> partitions = service.report("topic-offsets", Map.of("topic", topic), Kafka.Offsets.class)
                .partitions();
        if (json()) {
            terminal().json(Json.records(partitions));
            return;
        }
        Table table = new Table("PARTITION", "START", "END");
        for (Kafka.Range one : partitions) {
            table.row(String.valueOf(one.partition()), String.valueOf(one.start()), String.valueOf(one.end()));
        }
        table.print(terminal());
    }
}
