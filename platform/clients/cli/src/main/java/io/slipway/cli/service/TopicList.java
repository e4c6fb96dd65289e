package io.slipway.cli.service;

import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.State;
import io.slipway.cli.terminal.Table;
import io.slipway.client.Kafka;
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
        List<Kafka.Topic> topics = service.report("topics", Map.of(), Kafka.Topics.class).topics().stream()
                .filter(topic -> all || !topic.internal())
                .toList();
        if (json()) {
            terminal().json(Json.records(topics));
            return;
        }
        if (topics.isEmpty()) {
            terminal().line("There are no topics; 'slipway service " + name() + " topic create NAME' creates one.");
            return;
        }
        Table table = new Table("TOPIC", "PARTITIONS", "REPLICAS", "SIZE", "IN SYNC");
        for (Kafka.Topic topic : topics) {
            long behind = topic.notInSync();
            table.row(
                    topic.name(),
                    Format.number(topic.partitions()),
                    Format.number(topic.replicas()),
                    size(topic),
                    State.of(behind == 0, behind == 0 ? "yes" : "no, " + Format.count(behind, "partition")));
        }
        table.print(terminal());
    }

    static String size(Kafka.Topic topic) {
        return Format.mebibytes(topic.bytes() / MEBIBYTE);
    }
}
