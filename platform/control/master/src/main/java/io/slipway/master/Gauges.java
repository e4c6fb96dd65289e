package io.slipway.master;

import io.slipway.allocator.Quota;
import io.slipway.mesosapi.TaskState;
import io.slipway.resources.Value;
import io.slipway.runtime.metrics.Meter;
import io.slipway.runtime.metrics.Metrics;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The metrics of the master; written by its loop, read by any thread. */
public final class Gauges {
    /** All metrics of the master. */
    public static final List<Meter> METERS = List.of(
            Meter.gauge("master.agents", "Agents: connected, disconnected, awaited, unreachable.", "state"),
            Meter.gauge("master.agents.taken.out", "Agents that an operator deactivated or drained."),
            Meter.gauge(
                    "master.agents.removals.held",
                    "1 while the master marks no agent as unreachable, since its own network may be down; else 0."),
            Meter.gauge("master.frameworks.connected", "Frameworks that are subscribed."),
            Meter.gauge("master.tasks", "Tasks that have not ended, by state.", "state"),
            Meter.gauge("master.offers.open", "Offers that frameworks have not answered yet."),
            Meter.gauge("master.quota.limit", "The limit of a role's quota.", "role", "resource"),
            Meter.gauge("master.quota.guarantee", "The guarantee of a role's quota.", "role", "resource"),
            Meter.gauge(
                    "master.quota.used",
                    "Resources that count against a role's quota: allocated, offered and reserved ones.",
                    "role",
                    "resource"),
            Meter.gauge(
                    "master.role.used",
                    "Resources that are allocated or offered to the frameworks of a role.",
                    "role",
                    "resource"),
            Meter.gauge(
                    "master.role.share",
                    "The dominant share of a role, divided by its weight; the smallest gets offers first.",
                    "role"),
            Meter.gauge(
                    "master.framework.used",
                    "Resources that are allocated or offered to a framework for a role.",
                    "framework",
                    "role",
                    "resource"),
            Meter.counter("master.offers.sent", "Offers sent."),
            Meter.counter("master.offers.accepted", "Offers accepted."),
            Meter.counter("master.offers.declined", "Offers declined."),
            Meter.counter("master.offers.rescinded", "Offers rescinded before they were accepted or declined."),
            Meter.counter("master.offers.timed.out", "Offers rescinded because they were not answered in time."),
            Meter.counter("master.offers.invalid", "Calls with offers that are no longer valid."),
            Meter.counter("master.tasks.launched", "Tasks sent to agents."),
            Meter.counter("master.tasks.invalid", "Tasks rejected because their definition is invalid."),
            Meter.counter("master.task.updates", "Status updates from agents, by state.", "state"),
            Meter.counter("master.task.updates.ignored", "Status updates for tasks that are on another agent."),
            Meter.counter("master.task.updates.unknown", "Status updates for unknown tasks."),
            Meter.counter("master.agents.unreachable", "Agents marked as unreachable."),
            Meter.counter("master.agents.removed", "Agents removed permanently."),
            Meter.counter("master.agents.refused", "Agent registrations refused."),
            Meter.counter(
                    "master.agents.unauthorized", "Requests of agents without a valid join token or certificate."),
            Meter.counter("master.agents.gone.returned", "Agents that returned after they were removed."),
            Meter.counter("master.agents.messages.ignored", "Messages from agents whose session has ended."),
            Meter.counter("master.frameworks.refused", "Framework subscriptions refused."),
            Meter.counter("master.frameworks.ended", "Frameworks that ended."),
            Meter.counter("master.calls.ignored", "Calls from frameworks whose subscription has ended."),
            Meter.counter("master.calls.repeated", "Repeated calls, which had no effect."),
            Meter.counter("master.drain.kills", "Tasks killed by drains."),
            Meter.counter("master.preemption.tasks", "Tasks that got a notice of preemption."),
            Meter.counter(
                    "master.preemption.offers", "Offers of room that was kept for a priority, by outcome.", "outcome"),
            Meter.counter("master.overloaded", "Messages dropped because the master's mailbox was full."),
            Meter.counter("master.failures", "Decisions that failed; the log has the reason."));

    private volatile Numbers numbers = Numbers.NONE;
    private volatile Absent absent = new Absent(0, 0, 0, null);
    private volatile List<RoleQuota> quotas = List.of();
    private volatile Use use = Use.NONE;

    /**
     * Connected agents and frameworks, tasks and offers.
     *
     * @param tasks the number of tasks that have not ended, by state
     */
    record Numbers(long connected, long disconnected, long frameworks, Map<TaskState, Long> tasks, long offers) {
        static final Numbers NONE = new Numbers(0, 0, 0, Map.of(), 0);

        Numbers {
            tasks = Map.copyOf(tasks);
        }
    }

    /**
     * Agents that are not connected or not in use.
     *
     * @param takenOut the number of agents that an operator deactivated or drains
     * @param heldBack why unresponsive agents are not marked as unreachable; null if they are
     */
    record Absent(
            long unreachable,
            long awaited,
            long takenOut,
            @Nullable String heldBack) {}

    /**
     * The quota of a role and its use.
     *
     * @param charged the resources that count against the quota
     */
    record RoleQuota(String role, Quota quota, Map<String, Value.Scalar> charged) {}

    /**
     * The use of resources by role and framework.
     *
     * @param shares the weighted dominant share of each role
     * @param amounts the amounts by framework and role, then by resource
     */
    record Use(Map<String, Double> shares, Map<By, Map<String, Double>> amounts) {
        static final Use NONE = new Use(Map.of(), Map.of());

        /** Frameworks with the same name share one row, because the labels of a row must be unique. */
        record By(String framework, String role) {}

        Use {
            shares = Map.copyOf(shares);
            amounts = Map.copyOf(amounts);
        }

        private List<Metrics.Sample> ofRoles() {
            Map<By, Double> sums = new HashMap<>();
            amounts.forEach((by, all) ->
                    all.forEach((resource, amount) -> sums.merge(new By(resource, by.role), amount, Double::sum)));
            return sums.entrySet().stream()
                    .map(one -> Metrics.Sample.of(
                            one.getValue(), "role", one.getKey().role, "resource", one.getKey().framework))
                    .toList();
        }

        private List<Metrics.Sample> ofFrameworks() {
            return amounts.entrySet().stream()
                    .flatMap(one -> one.getValue().entrySet().stream()
                            .map(amount -> Metrics.Sample.of(
                                    amount.getValue(),
                                    "framework",
                                    one.getKey().framework,
                                    "role",
                                    one.getKey().role,
                                    "resource",
                                    amount.getKey())))
                    .toList();
        }
    }

    Gauges(Metrics metrics) {
        metrics.declare(METERS);
        metrics.gauge("master.agents", () -> numbers.connected, "state", "connected");
        metrics.gauge("master.agents", () -> numbers.disconnected, "state", "disconnected");
        metrics.gauge("master.agents", () -> absent.awaited, "state", "awaited");
        metrics.gauge("master.agents", () -> absent.unreachable, "state", "unreachable");
        metrics.gauge("master.agents.taken.out", () -> absent.takenOut);
        metrics.gauge("master.agents.removals.held", () -> absent.heldBack == null ? 0 : 1);
        metrics.gauge("master.frameworks.connected", () -> numbers.frameworks);
        metrics.gauge("master.offers.open", () -> numbers.offers);
        metrics.gauges(
                "master.tasks",
                () -> numbers.tasks.entrySet().stream()
                        .map(entry -> Metrics.Sample.of(entry.getValue(), "state", name(entry.getKey())))
                        .toList());
        metrics.gauges("master.quota.limit", () -> samples(role -> role.quota.limits()));
        metrics.gauges("master.quota.guarantee", () -> samples(role -> role.quota.guarantees()));
        metrics.gauges("master.role.used", () -> use.ofRoles());
        metrics.gauges("master.framework.used", () -> use.ofFrameworks());
        metrics.gauges(
                "master.role.share",
                () -> use.shares.entrySet().stream()
                        .map(role -> Metrics.Sample.of(role.getValue(), "role", role.getKey()))
                        .toList());
        metrics.gauges("master.quota.used", () -> samples(RoleQuota::charged));
    }

    private List<Metrics.Sample> samples(Function<RoleQuota, Map<String, Value.Scalar>> amounts) {
        return quotas.stream()
                .flatMap(role -> amounts.apply(role).entrySet().stream()
                        .map(one -> Metrics.Sample.of(
                                one.getValue().amount(), "role", role.role, "resource", one.getKey())))
                .toList();
    }

    private static String name(TaskState state) {
        return state.name().substring("TASK_".length()).toLowerCase(Locale.ROOT);
    }

    Numbers numbers() {
        return numbers;
    }

    /** Why unresponsive agents are not marked as unreachable; null if they are. */
    @Nullable
    String heldBack() {
        return absent.heldBack;
    }

    void set(Use uses) {
        use = uses;
    }

    void set(Numbers present, Absent missing, List<RoleQuota> roles) {
        numbers = present;
        absent = missing;
        quotas = roles;
    }

    /** Resets everything, because the master does not lead. */
    void clear() {
        set(Numbers.NONE, new Absent(0, 0, 0, null), List.of());
        set(Use.NONE);
    }
}
