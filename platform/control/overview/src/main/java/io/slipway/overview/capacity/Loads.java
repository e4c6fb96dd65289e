package io.slipway.overview.capacity;

import io.slipway.client.Capacity.Amounts;
import io.slipway.client.Capacity.Load;
import io.slipway.master.tasks.Task;
import io.slipway.master.view.AgentView;
import io.slipway.mesosapi.agent.TaskUsage;
import io.slipway.resources.Resources;
import io.slipway.resources.Revocable;
import java.util.List;
import java.util.function.Function;

/** Adds up what some tasks have booked and what they really use. */
final class Loads {
    private Loads() {}

    static Load of(List<AgentView> nodes, List<Task> tasks, Measured measured) {
        List<TaskUsage> usage =
                tasks.stream().flatMap(task -> measured.of(task).stream()).toList();
        long unmeasured = tasks.stream()
                .filter(task -> !task.info().isDelegated() && measured.of(task).isEmpty())
                .count();
        return new Load(
                "",
                "",
                "",
                tasks.size(),
                (int) unmeasured,
                amounts(
                        Resources.CPUS,
                        nodes,
                        tasks,
                        usage.stream().mapToDouble(TaskUsage::cpus).sum()),
                amounts(
                        Resources.MEM,
                        nodes,
                        tasks,
                        usage.stream().mapToDouble(TaskUsage::mem).sum()));
    }

    private static Amounts amounts(String name, List<AgentView> nodes, List<Task> tasks, double used) {
        return new Amounts(
                sum(nodes, node -> node.info().resources(), name),
                sum(tasks, task -> task.info().resources(), name),
                rounded(used),
                sum(nodes, AgentView::lendable, Revocable.name(name)),
                sum(tasks, task -> task.info().resources(), Revocable.name(name)));
    }

    private static <T> double sum(List<T> all, Function<T, Resources> resources, String name) {
        return all.stream().mapToLong(one -> resources.apply(one).milli(name)).sum() / 1000.0;
    }

    static double rounded(double amount) {
        return Math.round(amount * 1000) / 1000.0;
    }
}
