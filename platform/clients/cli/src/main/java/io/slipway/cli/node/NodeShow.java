package io.slipway.cli.node;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Table;
import io.slipway.client.Capacity;
import io.slipway.client.Node;
import io.slipway.client.Overview;
import io.slipway.client.json.Json;
import io.slipway.client.json.JsonRecord;
import io.slipway.runtime.text.Format;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows one node with its load. */
@Command(
        name = "show",
        aliases = "status",
        description = "Shows a node: what its tasks have booked, what they really use, and which tasks these are.",
        footer = {"%nExamples:", "  slipway node show node-3", "  slipway history --node node-3    its last 24 hours"})
final class NodeShow extends ApiCommand {
    @Parameters(
            arity = "0..1",
            paramLabel = "NODE",
            description = "Name or id of the node. The beginning of the id is enough. Default: the only one.")
    private @Nullable String name;

    @Option(names = "--usage", description = "Also show what the whole machine and each task use now.")
    private boolean usage;

    NodeShow(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        Node node = name == null ? NodeLookup.only(client()) : NodeLookup.get(client(), name);
        Optional<Capacity.Load> load = client().capacity().report("", Duration.ofDays(1)).nodes().stream()
                .filter(one -> one.id().equals(node.id()))
                .findFirst();
        PresentLoad present = PresentLoad.of(context(), client(), node);
        Optional<PresentLoad.MachineLoad> machine = present.machine();
        List<PresentLoad.TaskLoad> tasks = present.addTo(client().overview().tasks(node.id()));
        if (json()) {
            terminal()
                    .json(node.json()
                            .with("load", load.map(Capacity.Load::json).orElse(Json.object()))
                            .with("machine", machine.map(JsonRecord::json).orElse(Json.MISSING))
                            .with("tasks", Json.records(tasks)));
            return;
        }
        terminal()
                .line("Node " + NodeLookup.name(node) + ": "
                        + NodeList.state(node, client().overview().nodeStates()));
        if (!node.notOffered().isEmpty()) {
            terminal().line("It gets no new tasks: " + node.notOffered());
        }
        if (usage && machine.isPresent()) {
            terminal()
                    .line("The whole machine now uses "
                            + Math.round(100 * machine.get().cpuShare().doubleValue()) + " % of its CPUs, and "
                            + Format.mebibytes(machine.get().memUsed().doubleValue()) + " of "
                            + Format.mebibytes(machine.get().mem().doubleValue()) + " of memory.");
        }
        Table amounts = new Table("", "TOTAL", "BOOKED", "USED");
        amounts.row(amounts("CPUs", "cpus", node, load)).row(amounts("Memory", "mem", node, load));
        amounts.row(amounts("Disk", "disk", node, Optional.empty())).print(terminal());
        load.filter(one -> one.unmeasured() > 0)
                .ifPresent(one -> terminal().line("Not measured yet: " + Format.count(one.unmeasured(), "task") + "."));
        print(tasks);
        terminal().line("More: slipway history --node " + node.hostname());
    }

    private static String[] amounts(String title, String resource, Node node, Optional<Capacity.Load> load) {
        return new String[] {
            title,
            Format.amount(resource, node.total(resource)),
            Format.amount(resource, node.used(resource)),
            load.map(one -> Format.amount(resource, one.used(resource))).orElse("-")
        };
    }

    private void print(List<PresentLoad.TaskLoad> tasks) {
        if (tasks.isEmpty()) {
            terminal().line("It runs no task.");
            return;
        }
        Table table = usage
                ? new Table("TASK", "STATE", "CPUS BOOKED", "MEM BOOKED", "CPUS USED", "MEM USED")
                : new Table("TASK", "STATE", "CPUS", "MEM");
        tasks.forEach(task -> table.row(cells(task)));
        table.print(terminal());
    }

    private String[] cells(PresentLoad.TaskLoad load) {
        Overview.NodeTask task = load.task();
        List<String> cells = new ArrayList<>(
                List.of(task.id(), task.status(), Format.decimal(task.cpus()), Format.mebibytes(task.mem())));
        if (usage) {
            cells.add(load.cpusUsed()
                    .map(used -> Format.decimal(used.doubleValue()))
                    .orElse("-"));
            cells.add(load.memUsed()
                    .map(used -> Format.mebibytes(used.doubleValue()))
                    .orElse("-"));
        }
        return cells.toArray(String[]::new);
    }
}
