package io.slipway.cli.service;

import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.State;
import io.slipway.cli.terminal.Table;
import io.slipway.client.StatefulService;
import io.slipway.client.json.Json;
import io.slipway.runtime.text.Format;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Lists the topics. */
@Command(
        name = "list",
        aliases = "ls",
        customSynopsis = "slipway service SERVICE topic list [OPTIONS]",
        description = "Lists topics with the size of all their replicas.",
        footer = {"%nExamples:", "  slipway service kafka topic list", "  slipway service kafka topic list --all"})
final class TopicList extends TopicCall {
    private static final double MEBIBYTE = 1 << 20;

    @Option(names = "--all", description = "Also list the topics that Kafka uses itself.")
    private boolean all;

    TopicList(Context context) {
        super(context);
    }

    @Override
    void run(StatefulService service) {
        List<Json> topics = service.report("topics", Map.of()).get("topics").items().stream()
                .filter(topic -> all || !topic.get("internal").flag(false))
                .toList();
        if (json()) {
            terminal().json(Json.array(topics));
            return;
        }
        if (topics.isEmpty()) {
            terminal().line("There are no topics; 'slipway service " + name() + " topic create NAME' creates one.");
            return;
        }
        Table table = new Table("TOPIC", "PARTITIONS", "REPLICAS", "SIZE", "IN SYNC");
        for (Json topic : topics) {
            long behind = topic.get("notInSync").number(0);
            table.row(
                    topic.get("name").text(""),
                    Format.number(topic.get("partitions").number(0)),
                    Format.number(topic.get("replicas").number(0)),
                    size(topic),
                    State.of(behind == 0, behind == 0 ? "yes" : "no, " + Format.count(behind, "partition")));
        }
        table.print(terminal());
    }

    static String size(Json topic) {
        return Format.mebibytes(topic.get("bytes").decimal(0) / MEBIBYTE);
    }
}
