package io.slipway.overview.rows;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.client.Overview;
import io.slipway.json.Json;
import io.slipway.json.JsonCodec;
import io.slipway.master.journal.Deactivation;
import io.slipway.master.tasks.Task;
import io.slipway.master.view.AgentView;
import io.slipway.master.view.FrameworkView;
import io.slipway.master.view.MasterView;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.TaskOwner;
import io.slipway.mesosapi.agent.AgentInfo;
import io.slipway.mesosapi.agent.TaskUsage;
import io.slipway.overview.list.Row;
import io.slipway.resources.Resources;
import io.slipway.resources.Revocable;
import io.slipway.scheduler.instance.InstanceId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** Agents and their tasks, as of one snapshot of the master. */
public final class NodeRows {
    /** Worst first. */
    private static final List<String> STATUSES =
            List.of("unreachable", "disconnected", "awaited", "draining", "drained", "deactivated", "active");

    private static final List<String> RESOURCES =
            List.of(Resources.CPUS, Resources.MEM, Resources.DISK, Resources.GPUS);

    private static final String PUBLIC_ROLE = "slave_public";

    /** Smaller tasks would be too narrow to see. */
    private static final int DRAWN_MAX = 150;

    private final MasterView view;

    /** The rows of this snapshot. */
    public NodeRows(MasterView view) {
        this.view = view;
    }

    /** The states in which somebody should look at a node. */
    public static Set<String> problems() {
        return Set.of("unreachable", "disconnected", "awaited", "draining");
    }

    /** All agents, also those that are away. */
    public List<Row> all() {
        List<Row> rows = registered(agent -> true);
        view.awaited()
                .forEach((id, info) ->
                        rows.add(absent(info.withId(id), "awaited", "has not registered with the new leader yet")));
        view.unreachable().forEach(agent -> rows.add(absent(agent.info(), "unreachable", "does not respond")));
        return rows;
    }

    /** The active agents that have this much free, whatever its role. */
    public List<Row> withFree(Map<String, Double> amounts) {
        return registered(agent -> agent.active()
                && amounts.entrySet().stream()
                        .allMatch(wanted -> free(agent, wanted.getKey()) >= Math.round(wanted.getValue() * 1000)));
    }

    /** In thousandths. Offered resources count as free. */
    private static long free(AgentView agent, String resource) {
        return Math.max(
                0, agent.info().resources().milli(resource) - agent.used().milli(resource));
    }

    private List<Row> registered(Predicate<AgentView> wanted) {
        Map<AgentId, Integer> tasks = new HashMap<>();
        for (FrameworkView framework : view.frameworks()) {
            for (Task task : framework.tasks()) {
                tasks.merge(task.agentId(), task.state().terminal() ? 0 : 1, Integer::sum);
            }
        }
        List<Row> rows = new ArrayList<>();
        for (AgentView agent : view.agents()) {
            if (wanted.test(agent)) {
                String reason = agent.drainWaits().isEmpty()
                        ? Objects.requireNonNullElse(agent.notOffered(), "")
                        : String.join("; ", agent.drainWaits());
                rows.add(withLoad(
                        agent,
                        row(
                                agent.id().value(),
                                agent.info()
                                        .withResources(agent.info().resources().plus(agent.lendable())),
                                status(agent),
                                agent.notOffered() != null,
                                agent.used(),
                                tasks.getOrDefault(agent.id(), 0),
                                reason)));
            }
        }
        return rows;
    }

    /** Adds what its tasks have really used in about the last five minutes. */
    private static Row withLoad(AgentView agent, Row row) {
        if (agent.usage() == null) {
            return row;
        }
        List<TaskUsage> tasks = agent.usage().tasks();
        Map<String, Object> columns = new HashMap<>(row.columns());
        columns.put("cpusLoad", tasks.stream().mapToDouble(TaskUsage::cpus).sum());
        columns.put("memLoad", tasks.stream().mapToDouble(TaskUsage::mem).sum());
        return new Row(row.id(), row.status(), row.text(), columns, row.details());
    }

    /** Such as {@code active} or {@code draining}. */
    public static String status(AgentView agent) {
        Deactivation state = agent.deactivation();
        if (!agent.connected()) {
            return "disconnected";
        }
        if (state == null) {
            return "active";
        }
        return state.drain() == null ? "deactivated" : state.drained() ? "drained" : "draining";
    }

    private static Row absent(AgentInfo info, String status, String reason) {
        return row(String.valueOf(info.id()), info, status, false, Resources.EMPTY, 0, reason);
    }

    private static Row row(
            String id, AgentInfo info, String status, boolean withheld, Resources used, int tasks, String reason) {
        Resources total = info.resources();
        Map<String, Object> columns = Map.of(
                "host",
                info.hostname(),
                "severity",
                STATUSES.size() - 1 - STATUSES.indexOf(status),
                "tasks",
                tasks,
                "cpusLoad",
                0.0,
                "memLoad",
                0.0,
                "cpusUsed",
                share(used, total, Resources.CPUS),
                "memUsed",
                share(used, total, Resources.MEM),
                "diskUsed",
                share(used, total, Resources.DISK));
        StringBuilder text = new StringBuilder(info.hostname());
        info.attributes()
                .values()
                .forEach((name, value) ->
                        text.append(' ').append(name).append(':').append(value));
        return new Row(id, status, text.toString(), columns, json -> {
            String state = withheld && status.equals("active") ? "under pressure" : status;
            json.setAll(JsonCodec.PLAIN.tree(new Overview.NodeState(id, state)));
            json.put("reason", reason).put("version", info.release()).put("commit", info.commit());
            json.put("public", total.roles().contains(PUBLIC_ROLE));
            ObjectNode attributes = json.putObject("attributes");
            info.attributes().values().forEach((name, value) -> attributes.put(name, value.toString()));
            json.set("total", amounts(total::amount));
            json.set("used", amounts(used::amount));
            json.set("lendable", amounts(Revocable.plain(Revocable.lent(total))::amount));
            json.set("borrowed", amounts(Revocable.plain(Revocable.lent(used))::amount));
            json.set("reserved", amounts(reserved(total)::amount));
            json.set("roles", Json.array(total.roles(), role -> {
                ObjectNode each = Json.object().put("role", role);
                each.set("total", amounts(total.ofRole(role)::amount));
                return each.set("used", amounts(used.ofRole(role)::amount));
            }));
        });
    }

    private static Resources reserved(Resources all) {
        return all.filter(resource -> !resource.role().equals(Resources.UNRESERVED));
    }

    private static double share(Resources used, Resources total, String name) {
        long all = total.milli(name);
        return all == 0 ? 0 : (double) used.milli(name) / all;
    }

    private static ObjectNode amounts(ToDoubleFunction<String> amount) {
        ObjectNode json = Json.object();
        RESOURCES.forEach(name -> json.put(name, amount.applyAsDouble(name)));
        return json;
    }

    /** The resources of all registered agents, and the most that one active agent has free for ordinary apps. */
    public ObjectNode capacity() {
        long[] total = new long[RESOURCES.size()];
        long[] used = new long[total.length];
        long[] reserved = new long[total.length];
        long[] largestFree = new long[total.length];
        for (AgentView agent : view.agents()) {
            Resources kept = reserved(agent.info().resources());
            boolean usable = agent.active() && !kept.roles().contains(PUBLIC_ROLE);
            for (int i = 0; i < total.length; i++) {
                long all = agent.info().resources().milli(RESOURCES.get(i));
                long taken = agent.used().milli(RESOURCES.get(i));
                total[i] += all;
                used[i] += taken;
                reserved[i] += kept.milli(RESOURCES.get(i));
                largestFree[i] = Math.max(largestFree[i], usable ? all - taken : 0);
            }
        }
        ObjectNode json = Json.object();
        json.set("total", ofThousandths(total));
        json.set("used", ofThousandths(used));
        json.set("reserved", ofThousandths(reserved));
        return json.set("largestFree", ofThousandths(largestFree));
    }

    private static ObjectNode ofThousandths(long[] sums) {
        return amounts(name -> sums[RESOURCES.indexOf(name)] / 1000.0);
    }

    /** The tasks of all frameworks on one agent. */
    public List<Row> tasks(String agent) {
        List<Row> rows = new ArrayList<>();
        for (FrameworkView framework : view.frameworks()) {
            Stream.concat(framework.tasks().stream(), framework.unreachable().stream())
                    .filter(task -> task.agentId().value().equals(agent))
                    .forEach(task -> rows.add(task(framework, task)));
        }
        return rows;
    }

    /** These rows of agents, each with its largest tasks as {@code placed}. */
    public List<Row> withTasks(List<Row> agents) {
        Map<String, List<Supplier<Row>>> byAgent = new HashMap<>();
        for (FrameworkView framework : view.frameworks()) {
            framework.tasks().stream()
                    .filter(task -> !task.state().terminal())
                    .forEach(task -> byAgent.computeIfAbsent(task.agentId().value(), any -> new ArrayList<>())
                            .add(() -> task(framework, task)));
        }
        return agents.stream()
                .map(row -> new Row(
                        row.id(),
                        row.status(),
                        row.text(),
                        row.columns(),
                        row.details()
                                .andThen(json -> json.set(
                                        "placed",
                                        Json.array(largest(byAgent.getOrDefault(row.id(), List.of())), one -> one)))))
                .toList();
    }

    private static List<ObjectNode> largest(List<Supplier<Row>> tasks) {
        return tasks.stream()
                .map(task -> task.get().json())
                .sorted(Comparator.<ObjectNode>comparingDouble(
                                task -> -task.path("mem").asDouble())
                        .thenComparing(task -> task.path("id").asText()))
                .limit(DRAWN_MAX)
                .toList();
    }

    private static Row task(FrameworkView framework, Task task) {
        Resources resources = Revocable.plain(task.info().resources());
        var row = new Overview.NodeTask(
                task.id().value(),
                task.state().name().substring("TASK_".length()).toLowerCase(Locale.ROOT),
                resources.amount(Resources.CPUS),
                framework.info().name(),
                resources.amount(Resources.MEM),
                task.info().name(),
                task.info().role(),
                framework.id().value(),
                Revocable.isIn(task.info().resources()),
                InstanceId.ofTask(task.id())
                        .map(found -> found.instance().app().toString())
                        .orElse(""));
        return new Row(
                row.id(),
                row.status(),
                TaskOwner.pathOf(row.id()) + " " + row.name() + " " + row.framework(),
                Map.of(
                        "name",
                        row.name(),
                        "framework",
                        row.framework(),
                        "role",
                        row.role(),
                        "cpus",
                        row.cpus(),
                        "mem",
                        row.mem()),
                json -> json.setAll(JsonCodec.PLAIN.tree(row)));
    }
}
