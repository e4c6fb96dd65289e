package io.slipway.cli.image;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Table;
import io.slipway.client.Images;
import io.slipway.client.json.Json;
import io.slipway.runtime.text.Format;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import picocli.CommandLine.Command;

/** Lists the images of all engines. */
@Command(
        name = "list",
        aliases = "ls",
        description = "Lists the images that the agents have, with the number of containers that use them.",
        footer = {"%nExamples:", "  slipway image list", "  slipway image list --node 10.0.0.12 --json"})
final class ImageList extends EngineCommand {
    private static final int NODES_NAMED = 3;

    ImageList(Context context) {
        super(context);
    }

    /** The same name can stand for different images on different agents. */
    private record Row(String name, String id, long bytes, long containers, List<String> nodes) {
        Row plus(Row other) {
            return new Row(
                    name,
                    id,
                    bytes,
                    containers + other.containers,
                    Stream.concat(nodes.stream(), other.nodes.stream()).toList());
        }
    }

    @Override
    protected void run() {
        List<Answer<List<Images.Image>>> answers = ask(node -> client().images().list(node.id()));
        Map<String, Row> rows = new TreeMap<>();
        for (Answer<List<Images.Image>> answer : answers) {
            String host = answer.node().hostname();
            for (Images.Image image : answer.value().orElse(List.of())) {
                for (String name : image.names().isEmpty() ? List.of("<none>") : image.names()) {
                    rows.merge(
                            name + " " + image.id(),
                            new Row(name, image.id(), image.bytes(), image.containers(), List.of(host)),
                            Row::plus);
                }
            }
        }
        if (json()) {
            terminal()
                    .json(Json.array(rows.values().stream().map(ImageList::json).toList()));
        } else if (rows.isEmpty()) {
            terminal().line("The agents have no images.");
        } else {
            print(rows.values(), answers.size());
        }
        List<String> missing = answers.stream()
                .filter(answer -> answer.value().isEmpty())
                .map(answer -> answer.node().hostname() + ": " + answer.problem())
                .toList();
        if (!missing.isEmpty()) {
            throw new CommandException("The images of some agents are missing. " + String.join("; ", missing));
        }
    }

    private static Json json(Row row) {
        return Json.object()
                .with("name", row.name)
                .with("id", row.id)
                .with("bytes", row.bytes)
                .with("containers", row.containers)
                .with("nodes", Json.texts(row.nodes));
    }

    private void print(Collection<Row> rows, int agents) {
        Table table = new Table("IMAGE", "ID", "SIZE", "CONTAINERS", "NODES");
        for (Row row : rows) {
            table.row(
                    row.name,
                    row.id.replaceFirst("^(?:sha256:)?(.{12}).*", "$1"),
                    Format.mebibytes(Math.ceil(row.bytes / (double) (1 << 20))),
                    Format.number(row.containers),
                    row.nodes.size() > NODES_NAMED ? row.nodes.size() + " of " + agents : String.join(" ", row.nodes));
        }
        table.print(terminal());
    }
}
