package io.slipway.cli.service;

import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Table;
import io.slipway.client.StatefulService;
import io.slipway.client.json.Json;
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
        Json found = service.report("topic", Map.of("topic", topic));
        if (json()) {
            terminal().json(found);
            return;
        }
        terminal()
                .line(topic + ", " + TopicList.size(found) + " in "
                        + found.get("replicas").number(0) + " replicas of each partition");
        found.get("config").fields().forEach((name, value) -> terminal().line("  " + name + "=" + value.text("")));
        Table table = new Table("PARTITION", "LEADER", "REPLICAS", "IN SYNC");
        for (Json partition : found.get("partitionList").items()) {
            table.row(
                    partition.get("partition").toString(),
                    partition.get("leader").toString(),
                    ids(partition.get("replicas")),
                    ids(partition.get("inSync")));
        }
        table.print(terminal());
    }

    private static String ids(Json nodes) {
        return nodes.items().stream().map(Json::toString).collect(Collectors.joining(","));
    }
}
