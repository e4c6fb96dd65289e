package io.slipway.master.http;

import io.slipway.allocator.Quota;
import io.slipway.master.tasks.Task;
import io.slipway.master.view.AgentView;
import io.slipway.master.view.FrameworkView;
import io.slipway.master.view.MasterView;
import io.slipway.master.view.Shares;
import io.slipway.mesosapi.TaskState;
import io.slipway.resources.Resources;
import io.slipway.resources.Revocable;
import io.slipway.runtime.metrics.MachineFigures;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The metrics of {@code /metrics/snapshot} under their Mesos names.
 *
 * @see <a href="https://mesos.apache.org/documentation/latest/monitoring/">Mesos: observability metrics</a>
 */
final class MetricsSnapshot {
    private MetricsSnapshot() {}

    static Map<String, Double> of(MasterView view) {
        Map<String, Double> numbers = new TreeMap<>(MachineFigures.read().inMesosNames());
        numbers.put("master/elected", 1.0);
        numbers.put("master/uptime_secs", LegacyState.seconds(view.takenAt()) - LegacyState.seconds(view.startedAt()));
        resources(view, numbers);
        long connected = view.agents().stream().filter(AgentView::connected).count();
        numbers.put("master/slaves_active", (double) connected);
        numbers.put("master/slaves_connected", (double) connected);
        numbers.put("master/slaves_disconnected", (double) view.agents().size() - connected);
        numbers.put("master/slaves_inactive", (double) view.agents().size() - connected);
        numbers.put("master/slaves_unreachable", (double) view.unreachable().size());
        long frameworks =
                view.frameworks().stream().filter(FrameworkView::connected).count();
        numbers.put("master/frameworks_active", (double) frameworks);
        numbers.put("master/frameworks_connected", (double) frameworks);
        numbers.put("master/frameworks_disconnected", (double) view.frameworks().size() - frameworks);
        numbers.put("master/frameworks_inactive", (double) view.frameworks().size() - frameworks);
        tasks(view, numbers);
        quotas(view, numbers);
        Shares.of(view)
                .roles()
                .forEach(role -> numbers.put(
                        "allocator/mesos/roles/" + role.role() + "/shares/dominant",
                        role.use().share()));
        return numbers;
    }

    private static void quotas(MasterView view, Map<String, Double> numbers) {
        List<RoleSummary> roles = view.quotas().isEmpty() ? List.of() : RoleSummary.all(view);
        view.quotas().forEach((role, quota) -> {
            String prefix = "allocator/mesos/quota/roles/" + role + "/resources/";
            quota.guarantees().forEach((name, amount) -> numbers.put(prefix + name + "/guarantee", amount.amount()));
            quota.limits().forEach((name, amount) -> numbers.put(prefix + name + "/limit", amount.amount()));
            Set<String> names = new TreeSet<>(quota.guarantees().keySet());
            names.addAll(quota.limits().keySet());
            for (String name : names) {
                double taken = roles.stream()
                        .filter(one -> Quota.owner(one.name()).equals(role))
                        .mapToDouble(one ->
                                one.allocated().amount(name) + one.offered().amount(name))
                        .sum();
                numbers.put(prefix + name + "/offered_or_allocated", taken);
            }
        });
    }

    private static void resources(MasterView view, Map<String, Double> numbers) {
        List<String> names = new ArrayList<>(List.of(Resources.CPUS, Resources.GPUS, Resources.MEM, Resources.DISK));
        if (view.agents().stream().anyMatch(agent -> agent.usage() != null)) {
            names.addAll(List.of(Revocable.CPUS, Revocable.MEM));
        }
        for (String name : names) {
            double total = 0;
            double used = 0;
            for (AgentView agent : view.agents()) {
                total +=
                        agent.info().resources().amount(name) + agent.lendable().amount(name);
                used += agent.used().amount(name);
            }
            numbers.put("master/" + name + "_total", total);
            numbers.put("master/" + name + "_used", used);
            numbers.put("master/" + name + "_percent", total == 0 ? 0 : used / total);
        }
    }

    private static void tasks(MasterView view, Map<String, Double> numbers) {
        for (TaskState state : TaskState.values()) {
            numbers.put(name(state), (double) view.tasksEnded().getOrDefault(state, 0L));
        }
        double offers = 0;
        for (FrameworkView framework : view.frameworks()) {
            offers += framework.offers().size();
            for (Task task : framework.tasks()) {
                if (!task.state().terminal()) {
                    numbers.merge(name(task.state()), 1.0, Double::sum);
                }
            }
            numbers.merge(
                    name(TaskState.TASK_UNREACHABLE),
                    (double) framework.unreachable().size(),
                    Double::sum);
        }
        numbers.put("master/outstanding_offers", offers);
    }

    private static String name(TaskState state) {
        return "master/tasks_" + state.name().substring("TASK_".length()).toLowerCase(Locale.ROOT);
    }
}
