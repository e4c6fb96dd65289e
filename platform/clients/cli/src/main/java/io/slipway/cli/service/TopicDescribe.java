package io.slipway.cli.service;

import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Table;
import io.slipway.client.Kafka;
import io.slipway.client.StatefulService;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Shows a topic. */
@Command(
        name = "describe",
        customSynopsis = "slipway service SERVICE topic describe [OPTIONS] TOPIC",
        description = "Shows the settings of a topic, and where its replicas are.",
        footer = {"%nExamples:", "  slipway service kafka topic describe orders"})
final class TopicDescribe extends TopicCall {
    @Parameters(paramLabel = "TOPIC", description = "Name of the topic.")
    private String topic = "";

    TopicDescribe(Context context) {
        super(context);
    }

    @Override
    void run(StatefulService service) {
        Kafka.Topic found = service.report("topic", Map.of("topic", topic), Kafka.Topic.class);
        if (json()) {
            terminal().json(found.json());
            return;
        }
        terminal()
                .line(topic + ", " + TopicList.size(found) + " in " + found.replicas() + " replicas of each partition");
        found.config().forEach((name, value) -> terminal().line("  " + name + "=" + value));
        Table table = new Table("PARTITION", "LEADER", "REPLICAS", "IN SYNC");
        for (Kafka.Partition partition : found.partitionList()) {
            table.row(
                    String.valueOf(partition.partition()),
                    String.valueOf(partition.leader()),
                    ids(partition.replicas()),
                    ids(partition.inSync()));
        }
        table.print(terminal());
    }

    private static String ids(List<Integer> nodes) {
        return nodes.stream().map(String::valueOf).collect(Collectors.joining(","));
    }
}
