package io.slipway.cli.vip;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Table;
import io.slipway.client.Vips;
import io.slipway.client.json.Json;
import io.slipway.runtime.text.Format;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;

/** Lists virtual IPs. */
@Command(
        name = "list",
        aliases = "ls",
        description = "Lists virtual IPs with their backends and connections, and labels that have no effect.",
        footer = {"%nExamples:", "  slipway vip list", "  slipway vip list --json"})
final class VipList extends ApiCommand {
    VipList(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        Vips.Table table = client().vips().table();
        NodeReports nodes = NodeReports.of(client());
        if (json()) {
            terminal().json(json(table, nodes));
            return;
        }
        if (table.vips().isEmpty()) {
            terminal()
                    .line("There are no virtual IPs. Give a port of an app a label such as \"VIP_0\": \"/web:8080\".");
        } else {
            print(table.vips(), nodes);
        }
        table.problems()
                .forEach(problem -> terminal()
                        .line("The label '" + problem.label() + "' of " + problem.owner() + " has no effect: "
                                + problem.reason() + "."));
        nodes.byNode()
                .forEach((node, report) ->
                        report.problems().forEach(problem -> terminal().line("On " + node + ": " + problem + ".")));
    }

    private void print(List<Vips.Vip> vips, NodeReports nodes) {
        Table table = new Table("VIP", "SERVICE", "BACKEND", "STATE", "OPEN", "TOTAL");
        for (Vips.Vip vip : vips) {
            if (vip.backends().isEmpty()) {
                table.row(vip.key(), vip.owner(), "none", "-", "-", "-");
            }
            for (int i = 0; i < vip.backends().size(); i++) {
                Vips.Backend backend = vip.backends().get(i);
                Vips.Usage usage = nodes.of(vip, backend);
                table.row(
                        i == 0 ? vip.key() : "",
                        i == 0 ? vip.owner() : "",
                        backend.place().replaceFirst(":0$", ":*"),
                        backend.state().toLowerCase(Locale.ROOT),
                        usage.open() < 0 ? "?" : Format.number(usage.open()),
                        nodes.byNode().isEmpty() ? "?" : Format.number(usage.total()));
            }
        }
        table.print(terminal());
        if (nodes.byNode().isEmpty()) {
            terminal().line("Connections are only shown to those who see all teams.");
            return;
        }
        terminal()
                .line("Nodes by data path: "
                        + nodes.byNode().values().stream()
                                .collect(Collectors.groupingBy(Vips.Report::path, TreeMap::new, Collectors.counting()))
                                .entrySet()
                                .stream()
                                .map(path -> path.getKey() + " " + path.getValue())
                                .collect(Collectors.joining(", "))
                        + ".");
    }

    private static Json json(Vips.Table table, NodeReports nodes) {
        return Json.object()
                .with(
                        "vips",
                        Json.array(table.vips().stream()
                                .map(vip -> json(vip, nodes))
                                .toList()))
                .with(
                        "problems",
                        Json.array(table.problems().stream()
                                .map(problem -> Json.object()
                                        .with("service", problem.owner())
                                        .with("label", problem.label())
                                        .with("reason", problem.reason()))
                                .toList()))
                .with(
                        "nodes",
                        Json.array(nodes.byNode().entrySet().stream()
                                .map(node -> Json.object()
                                        .with("node", node.getKey())
                                        .with("path", node.getValue().path())
                                        .with(
                                                "problems",
                                                Json.texts(node.getValue().problems())))
                                .toList()));
    }

    private static Json json(Vips.Vip vip, NodeReports nodes) {
        return Json.object()
                .with("vip", vip.place())
                .with("protocol", vip.protocol())
                .with("address", vip.address())
                .with("service", vip.owner())
                .with(
                        "backends",
                        Json.array(vip.backends().stream()
                                .map(backend -> json(backend, nodes.of(vip, backend)))
                                .toList()));
    }

    private static Json json(Vips.Backend backend, Vips.Usage usage) {
        return Json.object()
                .with("task", backend.task())
                .with("backend", backend.place())
                .with("state", backend.state())
                .with("open", usage.open() < 0 ? Json.NULL : Json.of(usage.open()))
                .with("total", usage.total());
    }
}
