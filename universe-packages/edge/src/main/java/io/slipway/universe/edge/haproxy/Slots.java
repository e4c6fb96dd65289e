package io.slipway.universe.edge.haproxy;

import io.slipway.universe.edge.route.Route;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The fixed servers of one backend, which tasks take and leave without a reload. Servers are never deleted, because
 * HAProxy 2.6 can crash then. Pure, and not thread-safe.
 */
final class Slots {
    private static final int LEAST = 8;

    private final String backend;

    /** By task. */
    private final Map<String, Integer> used = new LinkedHashMap<>();

    /** Who has or last had a slot. */
    private final Map<Integer, Route.Server> holders = new HashMap<>();

    /** The one that has been free for longest comes first. */
    private final Deque<Integer> free = new ArrayDeque<>();

    /** With room for twice as many tasks, as an update may need. */
    Slots(Route route) {
        this.backend = route.name();
        int size = Math.max(LEAST, 4 * Integer.highestOneBit(route.servers().size()));
        IntStream.rangeClosed(1, size).forEach(free::add);
        route.servers()
                .forEach(server -> holders.put(used.computeIfAbsent(server.task(), any -> free.remove()), server));
    }

    /** As lines of a configuration. */
    List<String> lines() {
        List<String> lines = new ArrayList<>();
        used.values()
                .forEach(slot -> lines.add("server s" + slot + " " + holder(slot) + " weight "
                        + holder(slot).weight()));
        free.forEach(slot -> lines.add("server s" + slot + " 0.0.0.0:80 disabled"));
        return lines;
    }

    private Route.Server holder(int slot) {
        return Objects.requireNonNull(holders.get(slot));
    }

    /**
     * Returns the commands for the runtime API: first those that add. Open connections stay with a task that leaves.
     *
     * @param busy whether {@code backend/server} still has connections
     */
    List<String> change(List<Route.Server> wanted, Predicate<String> busy) {
        List<String> commands = new ArrayList<>();
        for (Route.Server server : wanted) {
            Optional.ofNullable(used.get(server.task()))
                    .or(() -> free.stream().filter(one -> !busy.test(name(one))).findFirst())
                    .ifPresent(slot -> put(server, slot, commands));
        }
        Set<String> staying = wanted.stream().map(Route.Server::task).collect(Collectors.toSet());
        // Without room the reload replaces them, so that there is no moment without any.
        for (String task : holds(wanted) ? List.copyOf(used.keySet()) : List.<String>of()) {
            if (!staying.contains(task)) {
                free.add(Objects.requireNonNull(used.remove(task)));
                commands.add("set server " + name(free.getLast()) + " state maint");
            }
        }
        return commands;
    }

    private void put(Route.Server server, int slot, List<String> commands) {
        boolean enters = free.remove(slot);
        used.put(server.task(), slot);
        if (!server.equals(holders.put(slot, server)) || enters) {
            commands.add("set server " + name(slot) + " addr " + server.ip() + " port " + server.port());
            commands.add("set server " + name(slot) + " weight " + server.weight());
        }
        if (enters) {
            commands.add("set server " + name(slot) + " state ready");
        }
    }

    boolean holds(List<Route.Server> servers) {
        return servers.stream().allMatch(server -> used.containsKey(server.task()));
    }

    /** The task that has or last had each slot, by {@code backend/server}. */
    Map<String, Route.Server> tasks() {
        Map<String, Route.Server> tasks = new HashMap<>();
        holders.forEach((slot, server) -> tasks.put(name(slot), server));
        return tasks;
    }

    private String name(int slot) {
        return backend + "/s" + slot;
    }
}
