package io.slipway.topology.network.agent;

import io.slipway.mesosapi.ContainerId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.runtime.text.Cidr;
import io.slipway.topology.network.plan.Tenant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The tasks of an agent and their addresses. Thread-safe. */
final class Residents {
    /** The tunnel has the first address of a subnet, and the bridge the second. */
    private static final int FIRST = 2;

    private static final int ADDRESSES = 253;

    private final Map<ContainerId, Known> tasks = new LinkedHashMap<>();
    private int next;

    /**
     * A task.
     *
     * @param pid 0 until it runs
     */
    record Known(ContainerId id, TaskInfo task, Tenant tenant, String namespace, String address, long pid) {
        Known at(String other) {
            return new Known(id, task, tenant, namespace, other, pid);
        }
    }

    /** Begins at any address, so that those from before a reboot are unlikely to return at once. */
    Residents(int seed) {
        next = Math.floorMod(seed, ADDRESSES);
    }

    /** Adds a task. One that its agent restarts keeps its address. */
    synchronized Tenant expect(ContainerId id, TaskInfo task, String namespace) {
        return tasks.computeIfAbsent(id, any -> new Known(id, task, Tenant.of(task), namespace, "", 0))
                .tenant();
    }

    /** On its other networks the engine may give an address away before the end of its former task is known here. */
    synchronized void running(ContainerId id, TaskInfo task, String namespace, String given, long pid) {
        String address = Cidr.isAddress(given) ? given : "";
        tasks.replaceAll((any, other) ->
                other.address().equals(address) && !other.namespace().equals(namespace) ? other.at("") : other);
        // A container that has ended at once has no address to report, and keeps its lease for a restart.
        tasks.put(id, new Known(id, task, Tenant.of(task), namespace, address.isEmpty() ? address(id) : address, pid));
    }

    synchronized void remove(ContainerId id) {
        tasks.remove(id);
    }

    synchronized String address(ContainerId id) {
        return Optional.ofNullable(tasks.get(id)).map(Known::address).orElse("");
    }

    synchronized List<Known> all() {
        return List.copyOf(tasks.values());
    }

    /** Gives a task the address of its namespace, or the next free one in turn. Returns false if there is none. */
    synchronized boolean lease(ContainerId id, Cidr subnet) {
        Known task = tasks.get(id);
        if (task == null) {
            return true;
        }
        Optional<String> address = tasks.values().stream()
                .filter(other -> other.namespace().equals(task.namespace()))
                .map(Known::address)
                .filter(subnet::contains)
                .findFirst()
                .or(() -> free(subnet));
        address.ifPresent(found -> tasks.put(id, task.at(found)));
        return address.isPresent();
    }

    private Optional<String> free(Cidr subnet) {
        Set<String> taken = tasks.values().stream().map(Known::address).collect(Collectors.toSet());
        for (int tried = 0; tried < ADDRESSES; tried++) {
            next = (next + 1) % ADDRESSES;
            if (!taken.contains(subnet.address(FIRST + next))) {
                return Optional.of(subnet.address(FIRST + next));
            }
        }
        return Optional.empty();
    }
}
