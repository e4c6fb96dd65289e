package io.slipway.cli.node;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.command.DurationConverter;
import io.slipway.cli.command.FinishLimit;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Consent;
import io.slipway.cli.connection.Context;
import io.slipway.client.Node;
import io.slipway.client.Nodes;
import io.slipway.client.json.Json;
import io.slipway.deploy.watch.Poller;
import io.slipway.runtime.text.Format;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Moves all tasks off a node. */
@Command(
        name = "drain",
        description = {
            "Moves all tasks off a node.",
            "The node gets no new tasks until it is activated. Instances of the same app are stopped one"
                    + " at a time, each after the previous one has been replaced. Running builds and jobs may finish."
        },
        footer = {
            "%nExamples:",
            "  slipway node drain node-3",
            "  slipway node drain node-3 --finish-limit 3h --dry-run",
            "  slipway node drain node-3 --deadline 30m --wait --timeout 40m",
            "  slipway node drain node-3 --max-parallel 10 --max-grace 1m --gone"
        })
final class NodeDrain extends ApiCommand {
    @Parameters(paramLabel = "NODE", description = "Name or id of the node. The beginning of the id is enough.")
    private String name = "";

    @Option(
            names = "--deadline",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description = "Stop all remaining tasks after this time, replaced or not. Default: never.")
    private @Nullable Duration deadline;

    @Option(
            names = "--max-parallel",
            paramLabel = "NUMBER",
            description = "Maximum number of tasks to move at the same time. Default: 4.")
    private @Nullable Integer maxParallel;

    @Option(
            names = "--max-grace",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description = "Maximum time a task may take to stop. Default: the task's own setting.")
    private @Nullable Duration maxGrace;

    @Option(
            names = "--gone",
            description = "Remove the node from the cluster when all tasks have stopped."
                    + " It asks first if the node has volumes.")
    private boolean gone;

    @Option(
            names = "--wait",
            arity = "0..1",
            paramLabel = "TIME",
            description = "Wait until all tasks have stopped. A time after it counts as --timeout.")
    private @Nullable String waitFor;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            defaultValue = "1h",
            converter = DurationConverter.class,
            description = "With --wait: maximum time, such as 90s or 10m. Default: ${DEFAULT-VALUE}, plus"
                    + " --finish-limit if builds or jobs are running. Without --finish-limit, they get at most"
                    + " half of a time that you set.")
    private Duration timeout = Duration.ofHours(1);

    @Spec
    private @Nullable CommandSpec spec;

    @Mixin
    private final FinishLimit finishLimit = new FinishLimit();

    @Option(names = "--dry-run", description = "Show for which builds and jobs it would wait, without draining.")
    private boolean dryRun;

    @Mixin
    private Consent consent = new Consent();

    NodeDrain(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        if (maxParallel != null && maxParallel < 1) {
            throw CommandException.usage("--max-parallel " + maxParallel + ": expected 1 or more");
        }
        Duration wait = waitFor == null ? null : waitFor.isEmpty() ? timeout : limit(waitFor);
        CommandLine.ParseResult options =
                Objects.requireNonNull(spec).commandLine().getParseResult();
        boolean usual = "".equals(waitFor) && !options.hasMatchedOption("--timeout");
        if (wait != null && !usual) {
            finishLimit.fitInto(wait, options);
        }
        Node node = NodeLookup.get(client(), name);
        if (dryRun) {
            preview(node);
            return;
        }
        if (gone && !guard().losingNode(node.id()).isEmpty()) {
            consent.require(context(), () -> "Delete node " + name + " with its volumes?", "nothing was changed");
        } else if (!gone) {
            guard().list(
                            "The users of this data stop, and wait for the node; 'slipway volume move' moves a volume:",
                            guard().onNode(node.id()).stream()
                                    .filter(one -> one.state().equals("in-use"))
                                    .toList());
        }
        client().nodes()
                .drain(
                        node.id(),
                        new Nodes.Drain(
                                Optional.ofNullable(maxGrace),
                                Optional.ofNullable(deadline),
                                maxParallel == null ? OptionalInt.empty() : OptionalInt.of(maxParallel),
                                gone),
                        finishLimit.value());
        if (wait != null) {
            new Poller(context())
                    .until(
                            "node " + NodeLookup.name(node) + " to drain",
                            usual && !awaited(node).isEmpty() ? wait.plus(finishLimit.value()) : wait,
                            () -> poll(node.id()),
                            () -> remaining(node));
        }
        report(node, wait != null);
    }

    private void report(Node node, boolean drained) {
        List<Node.Finishing> awaited = drained ? List.of() : awaited(node);
        if (json()) {
            Json result = Json.object().with("node", node.id()).with("state", drained ? "drained" : "draining");
            Json list = Json.array(awaited.stream().map(Node.Finishing::json).toList());
            terminal().json(awaited.isEmpty() ? result : result.with("finishing", list));
        } else if (!drained) {
            terminal().line("Node " + NodeLookup.name(node) + " is draining; 'slipway node list' shows its state.");
            awaited.forEach(one -> terminal().line("  " + one.text()));
        } else {
            terminal().line("Node " + NodeLookup.name(node) + " is drained.");
        }
    }

    private void preview(Node node) {
        List<Json> awaited =
                finishLimit.preview(client().nodes().finishing().getOrDefault(node.hostname(), List.of()), deadline);
        if (json()) {
            Json result = Json.object().with("node", node.id()).with("dryRun", true);
            terminal().json(result.with("finishing", Json.array(awaited)));
        } else {
            terminal().line("Would drain " + NodeLookup.name(node) + ".");
            FinishLimit.lines(awaited).forEach(line -> terminal().line("  " + line));
        }
    }

    private List<Node.Finishing> awaited(Node node) {
        return find(node.id()).map(Node::finishing).orElse(List.of());
    }

    private Optional<Node> find(String id) {
        return client().nodes().list().stream()
                .filter(one -> one.id().equals(id))
                .findFirst();
    }

    private static Duration limit(String text) {
        try {
            return new DurationConverter().convert(text);
        } catch (CommandLine.TypeConversionException e) {
            throw CommandException.usage("--wait: " + e.getMessage() + ".");
        }
    }

    private Poller.Status poll(String id) {
        Optional<Node> node = find(id);
        if (node.isEmpty()) {
            return gone
                    ? Poller.Status.done("gone")
                    : Poller.Status.pending("the node is not registered with the master at the moment");
        }
        if (!node.get().finishing().isEmpty()) {
            return Poller.Status.pending(node.get().awaited());
        }
        return node.get().state().equals("drained")
                ? Poller.Status.done("drained")
                : Poller.Status.pending("CPUs still used: "
                        + Format.decimal(node.get().used("cpus") + node.get().borrowed("cpus")));
    }

    private String remaining(Node drained) {
        List<String> tasks = client().nodes().list().stream()
                .filter(node -> node.id().equals(drained.id()))
                .flatMap(node -> node.drainWaits().stream())
                .toList();
        return "The drain continues. "
                + (tasks.isEmpty() ? "" : "Remaining tasks:\n  " + String.join("\n  ", tasks) + "\n")
                + "'slipway app list' shows apps that wait for resources. --deadline limits the time for all tasks.";
    }
}
