package io.slipway.universe.framework;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The machines of the cluster and the quota of the service's role, to explain why a task waits.
 *
 * @param quota the part {@code quota} of the role in {@code /mesos/roles}; missing if there is none
 */
public record Capacity(List<Machine> machines, String role, JsonNode quota) {
    /** Before anything is known. */
    public static final Capacity UNKNOWN = new Capacity(List.of(), "", MissingNode.getInstance());

    /** Reads the responses of {@code /mesos/slaves} and {@code /mesos/roles}. */
    public static Capacity of(String role, JsonNode machines, JsonNode roles) {
        for (JsonNode one : roles.path("roles")) {
            if (one.path("name").asText().equals(role)) {
                return new Capacity(Machine.all(machines), role, one.path("quota"));
            }
        }
        return new Capacity(Machine.all(machines), role, MissingNode.getInstance());
    }

    /** Copies the list. */
    public Capacity {
        machines = List.copyOf(machines);
    }

    /** All CPUs of the cluster. */
    public double cpus() {
        return machines.stream().mapToDouble(machine -> machine.total().cpus()).sum();
    }

    /** Whether no agent can run the task, even when it is idle. */
    public boolean isTooLarge(PendingTask task) {
        return !machines.isEmpty()
                && machines.stream().noneMatch(one -> one.has(task.attributes()) && one.canHold(task.size()));
    }

    /** Why the task waits: what it needs, and what the best agent has. */
    public String explain(PendingTask task) {
        Size size = task.size();
        if (machines.isEmpty()) {
            return "needs " + size + "; the cluster has no agent";
        }
        List<Machine> suitable =
                machines.stream().filter(one -> one.has(task.attributes())).toList();
        if (suitable.isEmpty()) {
            return "needs an agent with the attributes " + attributes(task.attributes()) + "; there is none";
        }
        if (suitable.stream().noneMatch(one -> one.canHold(size))) {
            Machine best = best(suitable, Machine::total);
            return "needs " + size + "; the largest agent, " + best.host() + ", has " + best.total()
                    + ". Request less, or add a larger agent";
        }
        if (task.sharing().revocable()) {
            return "waits until an agent lends " + size;
        }
        String limit = limit(size);
        if (!limit.isEmpty()) {
            return limit;
        }
        if (suitable.stream().noneMatch(one -> one.hasRoomFor(size))) {
            Machine best = best(suitable, Capacity::free);
            return "needs " + size + "; the most that an agent has free is " + free(best) + " on " + best.host();
        }
        return "waits for an offer of " + size;
    }

    private static Machine best(List<Machine> machines, Function<Machine, Size> size) {
        return machines.stream()
                .max(Comparator.comparingLong((Machine one) -> size.apply(one).memoryMb())
                        .thenComparingDouble(one -> size.apply(one).cpus()))
                .orElseThrow();
    }

    private static Size free(Machine machine) {
        Size total = machine.total();
        Size used = machine.used();
        return new Size(
                Math.round((total.cpus() - used.cpus()) * 100) / 100.0,
                total.memoryMb() - used.memoryMb(),
                total.diskMb() - used.diskMb());
    }

    private static String attributes(Map<String, String> attributes) {
        return attributes.entrySet().stream()
                .map(one -> one.getKey() + ":" + one.getValue())
                .sorted()
                .collect(Collectors.joining(";"));
    }

    private String limit(Size size) {
        JsonNode limit = quota.path("limit");
        JsonNode used = quota.path("consumed");
        String message = "the quota of role '" + role + "' does not allow " + size + " more: ";
        double cpus = used.path("cpus").asDouble();
        if (limit.has("cpus") && cpus + size.cpus() > limit.path("cpus").asDouble()) {
            return message + cpus + " of " + Size.cpus(limit.path("cpus").asDouble()) + " are in use";
        }
        long memory = used.path("mem").asLong();
        if (limit.has("mem") && memory + size.memoryMb() > limit.path("mem").asLong()) {
            return message + Size.memory(memory) + " of "
                    + Size.memory(limit.path("mem").asLong()) + " of memory are in use";
        }
        return "";
    }
}
