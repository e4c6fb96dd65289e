package io.slipway.cli.app;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.State;
import io.slipway.cli.terminal.Table;
import io.slipway.client.ClientException;
import io.slipway.client.Node;
import io.slipway.client.Task;
import io.slipway.client.TaskUsage;
import io.slipway.client.json.Json;
import io.slipway.runtime.text.Format;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Shows what running tasks use. */
@Command(
        name = "top",
        description = {
            "Shows the CPUs and the memory that running tasks really use, beside what they have asked for.",
            "It measures for one second. The busiest task comes first."
        },
        footer = {
            "%nExamples:",
            "  slipway ${PARENT-COMMAND-NAME} top",
            "  slipway ${PARENT-COMMAND-NAME} top /shop/cart --json"
        })
public final class AppTop extends ApiCommand {
    private static final Duration MEASURING_TIME = Duration.ofSeconds(1);
    /** A task that uses more of its memory is about to be killed. */
    private static final double NEARLY_FULL = 0.9;

    private static final double MIB = 1 << 20;

    @Parameters(
            arity = "0..1",
            paramLabel = "ID",
            description = "Id of the ${PARENT-COMMAND-NAME}. Default: all tasks of the cluster.")
    private @Nullable String id;

    private record Measured(String host, double cpus, TaskUsage usage) {}

    AppTop(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        List<Measured> tasks =
                measure(id == null ? null : Workload.get(client(), noun(), id).tasks());
        if (json()) {
            terminal().json(Json.array(tasks.stream().map(AppTop::json).toList()));
            return;
        }
        if (tasks.isEmpty()) {
            terminal().line("No task is running.");
            return;
        }
        Table table = new Table("TASK", "HOST", "CPUS", "MEM", "PROCESSES");
        for (Measured task : tasks) {
            TaskUsage usage = task.usage;
            String memory = Format.mebibytes(usage.memoryBytes() / MIB) + " of "
                    + Format.mebibytes(usage.memoryLimitBytes() / MIB);
            table.row(
                    usage.taskId(),
                    task.host,
                    Format.decimal(task.cpus) + " of " + Format.decimal(usage.cpusLimit()),
                    usage.memoryBytes() > NEARLY_FULL * usage.memoryLimitBytes() ? State.of(false, memory) : memory,
                    Format.number(usage.processes()));
        }
        table.print(terminal());
    }

    /** @param wanted null for all tasks */
    private List<Measured> measure(@Nullable List<Task> wanted) {
        Set<String> ids =
                wanted == null ? Set.of() : wanted.stream().map(Task::id).collect(Collectors.toSet());
        Set<String> agents =
                wanted == null ? Set.of() : wanted.stream().map(Task::agentId).collect(Collectors.toSet());
        Map<Node, Map<String, TaskUsage>> before = new LinkedHashMap<>();
        for (Node node : client().nodes().list()) {
            if (wanted == null ? node.isInUse() : agents.contains(node.id())) {
                usage(node).ifPresent(usage -> before.put(node, usage));
            }
        }
        context().pause().pause(MEASURING_TIME);
        List<Measured> tasks = new ArrayList<>();
        before.forEach((node, earlier) -> usage(node).orElse(Map.of()).forEach((task, usage) -> {
            if (wanted == null || ids.contains(task)) {
                tasks.add(new Measured(node.hostname(), usage.cpusSince(earlier.getOrDefault(task, usage)), usage));
            }
        }));
        tasks.sort(Comparator.comparingDouble(Measured::cpus).reversed().thenComparing(task -> task.usage.taskId()));
        return tasks;
    }

    /** By the id of the task; empty, after a warning, if the agent does not answer. */
    private Optional<Map<String, TaskUsage>> usage(Node node) {
        try {
            return Optional.of(client().nodes().usage(node.id()).stream()
                    .collect(Collectors.toMap(TaskUsage::taskId, usage -> usage, (a, b) -> a)));
        } catch (ClientException e) {
            if (e.status() == 401 || e.status() == 403) {
                throw e;
            }
            terminal().note("slipway: warning: the tasks of " + node.hostname() + " are missing: " + e.getMessage());
            return Optional.empty();
        }
    }

    private static Json json(Measured task) {
        return task.usage
                .json()
                .with("host", task.host)
                .with("cpus_used", Json.of(BigDecimal.valueOf(Math.round(task.cpus * 1000), 3)));
    }
}
